#pragma once
// What stands above the list: a count, a sentence, buttons, notes and the histogram.

#include "ui/theme/theme.h"

#include <QWidget>

class QHBoxLayout;

namespace ui::widgets {
class DoubtedLabel;
class PlainLabel;
} // namespace ui::widgets

namespace ui::messages {

class SearchHistogram;

struct ResultText {
    QString count = {};    ///< "18,383 matches"
    QString sentence = {}; ///< It continues the count, and wraps instead of being cut.
    QString doubt = {};    ///< Why `doubtedPart` of the sentence may mislead.
    QString doubtedPart = {};
    QStringList notes = {};
    bool isAlarming = false; ///< A note says that something could not be read.
};

class ResultLine : public QWidget {
    Q_OBJECT
public:
    explicit ResultLine(QWidget* parent = nullptr);
    void setText(const ResultText& text);
    [[nodiscard]] QString text() const;
    /// From 0 to 1. A negative share hides the progress.
    void setProgress(double share);
    /// Returns the button, which the caller shows and hides.
    QWidget* addButton(QAction* action, const QString& text, theme::ButtonKind kind = theme::ButtonKind::Quiet);
    /// The same for a button that becomes an icon in a narrow list.
    QWidget* addShrinkingButton(QAction* action, const QString& text, const QString& icon);
    [[nodiscard]] SearchHistogram* histogram() const { return m_histogram; }

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QHBoxLayout* m_line;
    widgets::PlainLabel* m_count;
    widgets::DoubtedLabel* m_sentence;
    widgets::PlainLabel* m_notes;
    SearchHistogram* m_histogram;
    QList<std::pair<QWidget*, QWidget*>> m_shrinking; ///< Each button with its text and as an icon.
    double m_share = -1;
};

} // namespace ui::messages
