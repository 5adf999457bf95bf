#pragma once
// The first messages that a form would send, decoded and masked. A single one is shown in full.

#include "models/replay/shown_messages.h"

#include <QWidget>

class QVBoxLayout;

namespace ui::widgets {
class CodeEditor;
}

namespace ui::replay {

class MessagesSection : public QWidget {
    Q_OBJECT
public:
    explicit MessagesSection(QWidget* parent);

    /// Shows the first messages of the order's ranges, unless it does already. Without ranges it shows nothing.
    void follow(models::replay::Order order);

private:
    /// Returns the layout of the new, empty content.
    QVBoxLayout* clear();
    void showMessages(const QList<models::replay::ShownMessage>& messages);

    models::replay::Order m_order;
    QWidget* m_content = nullptr;
    widgets::CodeEditor* m_value;
    quint64 m_request = 0; ///< The answer to an earlier one is dropped.
};

} // namespace ui::replay
