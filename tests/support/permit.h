#pragma once
// A permit for tests of a client's own requests. It comes from the real pipeline, like every other.

#include "tests/support/operation_rig.h"

namespace tests {

struct TakePermit {
    std::optional<models::client::ApprovedPlan>* taken;
    static models::operations::ChangeType type() { return {{{QStringLiteral("TakePermit"), {}}}, {}}; }
    [[nodiscard]] QJsonObject toJson() const { return {}; }
    [[nodiscard]] QList<QStringList> commands() const { return {}; }
    models::Result<models::operations::Plan> plan(models::operations::Context&) const { return {}; }
    models::Result<QString> apply(const models::client::ApprovedPlan& approved, models::operations::Context&) const {
        *taken = approved;
        return QString();
    }
    models::Result<models::operations::Verified> verify(const models::operations::Plan&,
                                                        models::operations::Context&) const {
        return models::operations::Verified{{}, true};
    }
};

/// It covers no server.
inline const models::client::ApprovedPlan& permit() {
    static std::optional<models::client::ApprovedPlan> taken;
    if (!taken)
        OperationRig().run(TakePermit{&taken}).value();
    return taken.value();
}

} // namespace tests
