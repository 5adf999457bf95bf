// The chart's keys and its descriptions in words. activity_chart_painting.cpp draws it.
#include "ui/topics/activity_chart.h"

#include "models/base/format.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/plain_table_view.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QKeyEvent>

namespace ui::topics {

using namespace Qt::StringLiterals;
namespace format = models::format;
using models::activity::ActivityStep;
using models::activity::Knowledge;

namespace {

constexpr int kHeight = 250;

QString sourceText(const ActivityStep& step) {
    if (step.messages < 0)
        return ActivityChart::tr("Unknown");
    return step.knowledge == Knowledge::Watched ? ActivityChart::tr("Watched")
                                                : ActivityChart::tr("Reconstructed from timestamps");
}

} // namespace

ActivityChart::ActivityChart(QWidget* parent)
    : StepPlot(parent) {
    setFocusPolicy(Qt::StrongFocus);
    setAccessibleName(tr("Messages over time"));
}

QSize ActivityChart::sizeHint() const {
    return {theme::scaled(this, 240), theme::scaled(this, kHeight)};
}

void ActivityChart::setEmptyText(const QString& text) {
    if (std::exchange(m_emptyText, text) == text || activity() != nullptr)
        return;
    setAccessibleDescription(text);
    update();
}

void ActivityChart::follow() {
    if (activity() == nullptr) {
        m_scale = {};
        setAccessibleDescription(m_emptyText);
        return;
    }
    qint64 highest = 0;
    for (const ActivityStep& step : activity()->steps)
        highest = std::max({highest, step.messages, step.weekBefore});
    m_scale = charts::scaleFor(static_cast<double>(highest), charts::Unit::Messages, m_scale);
    setAccessibleDescription(summary());
}

QString ActivityChart::summary() const {
    const TopicActivity& shown = *activity();
    const Steps all = allSteps(shown);
    QStringList sentences{tr("%1, %2, by message timestamp.").arg(amountOf(shown, all).title(), timeText(shown, all)),
                          shown.headline};
    const auto busiest = std::ranges::max_element(shown.steps, {}, &ActivityStep::messages);
    if (busiest->messages > 0) {
        const qsizetype index = busiest - shown.steps.begin();
        const Steps step{index, index + 1};
        sentences << tr("The highest bar is %1, with %2.").arg(timeText(shown, step), amountOf(shown, step).text());
    }
    sentences << doubtsOf(shown, all);
    if (!selection().isEmpty())
        sentences << tr("Selected: %1, %2.").arg(amountOf(shown, selection()).title(), timeText(shown, selection()));
    return sentences.join(u' ');
}

QStringList ActivityChart::describe(qsizetype step, int) const {
    const TopicActivity& shown = *activity();
    const Steps one{step, step + 1};
    QStringList lines{timeText(shown, one)};
    if (shown.steps[step].messages >= 0)
        lines << amountOf(shown, one).title() << weekBeforeText(shown, one) << sourceText(shown.steps[step]);
    lines << doubtsOf(shown, one);
    lines.removeAll(QString());
    return lines;
}

void ActivityChart::showAsTable() {
    const TopicActivity& shown = *activity();
    models::PlainTable table{{{u"time"_s, tr("From")},
                              {u"messages"_s, tr("Messages"), true},
                              {u"week"_s, tr("A week earlier"), true},
                              {u"source"_s, tr("Source")}}};
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    for (const ActivityStep& step : shown.steps) {
        const QString source =
            step.reason.isEmpty() ? sourceText(step) : tr("%1: %2").arg(sourceText(step), step.reason);
        table.rows.append({QString::number(step.fromMs),
                           {{charts::momentLabel(step.fromMs, nowMs), static_cast<double>(step.fromMs)},
                            {Amount{step.messages, !step.isExact}.text(), static_cast<double>(step.messages)},
                            models::countCell(step.weekBefore),
                            models::stateCell(source, models::CellState::Quiet)}});
    }
    auto* dialog =
        new widgets::Dialog(tr("Messages per %1").arg(format::duration(shown.period.stepMs)), summary(), this);
    auto* view =
        new widgets::PlainTableView(accessibleName(), table, {{u"time"_s, 140}, {u"week"_s, 130}}, u"source"_s, dialog);
    dialog->setBodyMargins(false);
    dialog->body()->addWidget(view, 1);
    dialog->setPanelSize({720, 560});
    dialog->addChoice(tr("Copy"), theme::ButtonKind::Normal, [view] { view->copy(); });
    dialog->addChoice(tr("Close"), theme::ButtonKind::Primary, [dialog] { dialog->dismiss(); });
    dialog->open();
}

bool ActivityChart::event(QEvent* event) {
    if (event->type() == QEvent::ShortcutOverride && static_cast<QKeyEvent*>(event)->key() == Qt::Key_Escape &&
        !selection().isEmpty()) {
        event->accept();
        return true;
    }
    return StepPlot::event(event);
}

void ActivityChart::keyPressEvent(QKeyEvent* event) {
    if (activity() == nullptr || (event->modifiers() & (Qt::ControlModifier | Qt::AltModifier))) {
        StepPlot::keyPressEvent(event);
        return;
    }
    const bool extends = event->modifiers().testFlag(Qt::ShiftModifier);
    const qsizetype newest = activity()->steps.size() - 1;
    switch (event->key()) {
    case Qt::Key_Left:
        selectTo(selection().isEmpty() ? newest : movingStep() - 1, extends);
        break;
    case Qt::Key_Right:
        selectTo(selection().isEmpty() ? 0 : movingStep() + 1, extends);
        break;
    case Qt::Key_Home:
        selectTo(0, extends);
        break;
    case Qt::Key_End:
        selectTo(newest, extends);
        break;
    case Qt::Key_Escape:
        emit selected({});
        break;
    case Qt::Key_Return:
    case Qt::Key_Enter:
        emit activated();
        break;
    default:
        StepPlot::keyPressEvent(event);
    }
}

} // namespace ui::topics
