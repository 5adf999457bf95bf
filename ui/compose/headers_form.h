#pragma once
// The headers of a draft, in their order. A header that the user does not touch keeps its bytes.

#include "ui/compose/open_draft.h"

#include <QScrollArea>

class QComboBox;
class QLineEdit;
class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;

class HeadersForm : public QScrollArea {
    Q_OBJECT
public:
    HeadersForm(Composer* composer, QWidget* parent);
    void focusHeader(int index);

private:
    struct Row {
        QWidget* widget;
        QLineEdit* name;
        QLineEdit* value;
        QComboBox* format;
        widgets::PlainLabel* problem;
        std::optional<models::compose::DraftHeader> shown = {};
    };
    void refresh();
    void addRow();
    void showHeader(Row& row, const models::compose::DraftHeader& header);
    void takeValue(qsizetype index, bool typed);

    Composer* m_composer;
    QVBoxLayout* m_layout;
    QWidget* m_add;
    QList<Row> m_rows;
};

} // namespace ui::compose
