#pragma once
// A request or a response as Fields, JSON or Bytes. The bytes of the selected field are highlighted.

#include "ui/lab/lab_page.h"
#include "ui/widgets/card.h"

class QStackedWidget;
class QTreeWidget;
class QTreeWidgetItem;

namespace ui::widgets {
class CodeEditor;
class SegmentedChoice;
} // namespace ui::widgets

namespace ui::lab {

class SpanLabel;

class WirePane : public widgets::Card {
    Q_OBJECT
public:
    WirePane(const QString& title, const LabTools& tools, QWidget* parent);
    void showMessage(const models::lab::WireMessage& message);
    /// Shows a sentence instead.
    void showReason(const QString& text, theme::Ink ink = theme::Ink::Secondary);

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void addFields(QTreeWidgetItem* parent, const QList<models::lab::WireField>& fields);
    void showChosenView();

    widgets::SegmentedChoice* m_choice;
    QStackedWidget* m_views;
    QTreeWidget* m_tree;
    widgets::CodeEditor* m_json;
    BytesView m_bytes;
    SpanLabel* m_reason;
    std::optional<models::lab::WireMessage> m_message;
    int m_itemCount = 0;
};

} // namespace ui::lab
