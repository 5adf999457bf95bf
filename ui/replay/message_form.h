#pragma once
// The form of one message: partition, timestamp, key, headers in their order, value.

#include "models/operations/change.h"
#include "models/replay/produce_message.h"

#include <QWidget>

namespace models::serdes {
class Editable;
}

class QComboBox;
class QLineEdit;
class QVBoxLayout;

namespace ui::replay {

class BytesField;

class MessageForm : public QWidget {
    Q_OBJECT
public:
    explicit MessageForm(QWidget* parent = nullptr);
    void setPartitions(int count); ///< of the topic; keeps what is chosen where it can
    using Editable = std::shared_ptr<const models::serdes::Editable>;
    /// Fills the form with a message as it was stored; key and value are edited by their fields where these are given.
    void show(const models::client::Record& record, const Editable& key = {}, const Editable& value = {});
    void clear();
    void addHeader(const models::client::Header& header = {});
    /// Empty = it can be sent.
    [[nodiscard]] QString problem() const;
    [[nodiscard]] models::replay::ProduceMessage message(const QString& topic) const;
    /// Nothing is written in it.
    [[nodiscard]] bool isEmpty() const;

signals:
    void changed();

private:
    struct HeaderRow {
        QWidget* row;
        QLineEdit* name;
        BytesField* value;
    };
    void dropHeaders();
    void onKey();
    QComboBox* m_partition;
    QLineEdit* m_timestamp;
    BytesField* m_key;
    BytesField* m_value;
    QVBoxLayout* m_headerRows;
    QList<HeaderRow> m_headers;
    std::optional<int>
        m_partitionOfKey; ///< a stored message's own partition, as long as nobody chose one: another key goes elsewhere
    std::optional<QByteArray> m_keyOfPartition;
};

} // namespace ui::replay
