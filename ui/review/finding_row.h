#pragma once
// One finding in the list: its severity and its sentence. It is a button that shows the finding's evidence.

#include "models/review/finding.h"
#include "ui/shell/sentence_label.h"
#include "ui/widgets/button.h"

namespace ui::review {

/// The sentences of the list begin at one edge, this far from the start of `widget`.
int sentenceIndentOf(const QWidget* widget);
inline constexpr int kListMargin = 13;

class FindingRow : public widgets::Button {
    Q_OBJECT
public:
    /// A click runs `choose`, which becomes the row's child.
    FindingRow(const models::review::Finding& finding, const shell::ClusterNames& names, QAction* choose,
               QWidget* parent);
    [[nodiscard]] const QString& findingId() const { return m_id; }
    /// `opensBelow` says where the evidence appears.
    void setChosen(bool isChosen, bool opensBelow);
    /// Only one row of a list is reached by the Tab key, together with its doubt.
    void setTabStop(bool isTabStop);
    [[nodiscard]] QWidget* doubt() const;

    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

signals:
    void navigated(int key); ///< Up, Down, Home or End was pressed.

protected:
    void paintEvent(QPaintEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    void changeEvent(QEvent* event) override;
    void nextCheckState() override {} ///< The list decides which row is chosen.

private:
    void fitMargins();

    const QString m_id;
    const models::review::Severity m_severity;
    const bool m_warns;
    shell::SentenceLabel* m_sentence;
    bool m_opensBelow = false;
};

} // namespace ui::review
