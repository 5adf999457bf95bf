#pragma once
// What the plan for dead letters says, and after a run its result.

#include "ui/deadletters/resending.h"

#include <QWidget>

class QCheckBox;
class QSpinBox;
class QVBoxLayout;

namespace ui::widgets {
class PlainLabel;
class PlanBody;
struct PlanText;
} // namespace ui::widgets

namespace ui::deadletters {

class ResendBody : public QWidget {
    Q_OBJECT
public:
    ResendBody(Resending* resending, QWidget* parent);
    /// Shows what `resending` says now.
    void follow();

signals:
    void showRequested(const models::deadletters::LeftOutLetters& letters);

private:
    QWidget* addRow(const QString& title, QWidget* content);
    void makeOptions();
    void showText(widgets::PlanText text);
    void showLeftOut(const QList<models::deadletters::LeftOutLetters>& leftOut);
    void showKeys(const models::deadletters::LetterList& letters);
    void showOptions();
    void showRun();

    Resending* m_resending;
    QVBoxLayout* m_column;
    widgets::PlanBody* m_top;  ///< The headline, the harms and the warnings.
    widgets::PlanBody* m_rest; ///< The readers and the details.
    QWidget* m_leftOut;
    QWidget* m_outcomes;
    QWidget *m_repairRow = nullptr, *m_keysRow = nullptr, *m_rateRow = nullptr;
    widgets::PlainLabel* m_keys;
    QSpinBox* m_rate = nullptr;
    QCheckBox* m_keepTimestamps = nullptr;
};

} // namespace ui::deadletters
