#pragma once
// The next messages of a draft, with its seed, count and rate, and the buttons that send it.

#include "ui/widgets/card.h"

namespace models {
class PlainTableModel;
}
namespace ui::widgets {
class Button;
class TableView;
} // namespace ui::widgets

namespace ui::compose {

class Composer;
class NumberField;

class PreviewCard : public widgets::Card {
    Q_OBJECT
public:
    struct Actions {
        QAction* sendOne;
        QAction* sendAll;
        QAction* stop;
        QAction* shuffle;
        QAction* startOver;
        QAction* leaveEmpty;
    };
    PreviewCard(Composer* composer, const Actions& actions, QWidget* parent);

    void setRowsShown(int rows);
    /// The sentence beside the buttons, such as "Fix line 3 to send."
    void setVerdict(const QString& text, theme::Ink ink);
    /// Why Count, Rate or Seed is not a number, or an empty string.
    [[nodiscard]] QString numberProblem() const;

signals:
    void verdictClicked();

private:
    void refresh();
    void refreshTable();

    Composer* m_composer;
    widgets::PlainLabel* m_scope;
    NumberField* m_seed;
    widgets::TableView* m_table;
    models::PlainTableModel* m_model = nullptr;
    QStringList m_columns;
    QHash<QString, int> m_widths;
    NumberField* m_count;
    NumberField* m_rate;
    widgets::PlainLabel* m_duration;
    widgets::PlainLabel* m_verdict;
    widgets::Button* m_sendOne;
    widgets::Button* m_shuffle;
    int m_rowsShown = 0;
};

} // namespace ui::compose
