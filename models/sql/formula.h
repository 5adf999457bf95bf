#pragma once
// An SQL expression over one message, such as amount * 100. It has the names and functions of a query, but no tables.
// An object belongs to one thread.

#include "models/base/error.h"
#include "models/serdes/json_value.h"

#include <memory>

namespace models::sql {

class Formula {
public:
    static Result<std::shared_ptr<Formula>> compile(const QString& expression);
    ~Formula();
    Formula(const Formula&) = delete;
    Formula& operator=(const Formula&) = delete;

    struct Input {
        QString name;
        bool isField = false; ///< Otherwise it is partition, offset, timestamp, key, value or headers.
    };
    [[nodiscard]] const QList<Input>& inputs() const;
    /// `values` are those of inputs(), in their order.
    Result<serdes::JsonValue> evaluate(const std::vector<serdes::JsonValue>& values);

private:
    struct Private;
    explicit Formula(std::unique_ptr<Private> state);
    std::unique_ptr<Private> m_private;
};

} // namespace models::sql
