#pragma once
// The name of what reads the messages of a topic, always in sight; a click offers the others, and schema files. For
// values, and for keys apart.

#include "models/messages/topic_decoding.h"

#include <QObject>
#include <QPointer>

class QMenu;
class QWidget;

namespace ui::widgets {
class Button;
}

namespace ui::messages {

class DecoderChoice : public QObject {
    Q_OBJECT
public:
    explicit DecoderChoice(QWidget* parent);
    [[nodiscard]] QWidget* button() const;
    void setDecoding(models::messages::TopicDecoding* decoding) { m_decoding = decoding; }
    /// What the shown message was read as.
    void setReadings(const models::serdes::Reading& key, const models::serdes::Reading& value);
    /// The entries of its menu.
    void fill(QMenu* menu);

private:
    void fill(QMenu* menu, bool ofKey);
    void promptForFile(bool ofKey);
    void askRegistry();
    void askProgram(bool ofKey);
    QWidget* m_parent;
    QPointer<models::messages::TopicDecoding> m_decoding;
    widgets::Button* m_button;
    QAction* m_action;
    QStringList m_keyTypes, m_valueTypes; ///< Protobuf's messages in the schema file
};

} // namespace ui::messages
