#pragma once
// "Needs attention": each problem as one sentence and one button. Without problems it is a single line.

#include "ui/overview/problems.h"
#include "ui/widgets/card.h"

class QGridLayout;

namespace ui::widgets {
class Button;
}

namespace ui::overview {

class AttentionCard : public widgets::Card {
    Q_OBJECT
public:
    explicit AttentionCard(QWidget* parent = nullptr);
    void setAttention(const Attention& attention);
    /// Good only if everything was checked and nothing was found.
    [[nodiscard]] theme::Tone tone() const;

    static constexpr int kRowsAtFirst = 4; ///< More would push the charts out of view.

signals:
    void chosen(const ui::shell::Location& place);

private:
    class Icon;
    class SentenceLabel;
    struct Row {
        QWidget* line;
        Icon* icon;
        widgets::PlainLabel* label;
        SentenceLabel* sentence;
        widgets::PlainLabel* since;
        widgets::Button* button;
    };
    void addRow();
    void refresh();

    Attention m_attention;
    bool m_showsAll = false;
    Icon* m_icon;
    widgets::PlainLabel* m_heading;
    widgets::PlainLabel* m_summary;
    widgets::Button* m_more;
    QGridLayout* m_grid;
    QList<Row> m_rows; ///< They are reused, so a button keeps the focus while its sentence changes.
};

} // namespace ui::overview
