#pragma once
// The headers of a draft, in their order. A header that the user does not touch keeps its bytes. A blank row at the
// end is no header until something is typed into it.

#include "ui/compose/open_draft.h"

#include <QWidget>

class QLineEdit;
class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;
class LabeledChoice;

class HeadersForm : public QWidget {
    Q_OBJECT
public:
    HeadersForm(Composer* composer, QWidget* parent);
    void focusHeader(int index);

private:
    struct Row {
        QWidget* widget;
        QLineEdit* name;
        QLineEdit* value;
        LabeledChoice* format;
        QWidget* remove;
        widgets::PlainLabel* problem;
        std::optional<models::compose::DraftHeader> shown = {};
    };
    void refresh();
    void addRow();
    void showHeader(Row& row, const models::compose::DraftHeader& header);
    void showProblem(qsizetype index);
    void takeValue(qsizetype index, bool typed);
    void store(qsizetype index);
    void remove(qsizetype index);

    Composer* m_composer;
    QVBoxLayout* m_layout;
    QWidget* m_add = nullptr;
    QList<Row> m_rows;
    bool m_wantsBlankRow = false;
    quint64 m_draftNumber = 0;
};

} // namespace ui::compose
