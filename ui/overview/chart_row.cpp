#include "ui/overview/chart_row.h"

#include "models/base/format.h"
#include "models/base/names.h"
#include "models/session/cluster_session.h"
#include "ui/charts/time_chart.h"
#include "ui/overview/sentences.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/label.h"

#include <QActionGroup>
#include <QMenu>
#include <cmath>

namespace ui::overview {

using charts::TimeChart;
using charts::Unit;
using models::metrics::Quantity;
using models::metrics::Scope;

QStringList steadyTop(const QStringList& shown, const QStringList& ranked, int countMax) {
    // Who is shown stays while among the first eight or so: lines that come and go say nothing.
    const QStringList near = ranked.mid(0, countMax + 3);
    QStringList top;
    for (const auto& name : shown)
        if (near.contains(name))
            top.append(name);
    for (const auto& name : ranked) {
        if (top.size() >= countMax)
            break;
        if (!top.contains(name))
            top.append(name);
    }
    return top.mid(0, countMax);
}

QStringList withoutIdleGroups(const QStringList& ranked, const models::session::GroupsSnapshot& groups,
                              QSet<QString>& active) {
    const QSet<QString> measured(ranked.begin(), ranked.end());
    active.intersect(measured);
    QSet<QString> listed;
    for (const auto& group : groups.groups) {
        listed.insert(group.id);
        if (!group.isIdle())
            active.insert(group.id);
    }
    QStringList reading = ranked;
    reading.removeIf([&](const QString& id) {
        return !active.contains(id) || (groups.completeness.isExact() && !listed.contains(id));
    });
    return reading.isEmpty() ? ranked : reading;
}

QString uncharted(const models::session::GroupsSnapshot& groups, const QList<charts::ChartLine>& lines) {
    const models::session::Group* furthest = nullptr;
    int count = 0;
    for (const auto& group : groups.groups) {
        if (!group.isIdle() || group.lag <= 0 ||
            std::ranges::any_of(lines, [&](const auto& line) { return line.key.entity == group.id; }))
            continue;
        ++count;
        if (furthest == nullptr || group.lag > furthest->lag)
            furthest = &group;
    }
    return furthest == nullptr ? QString()
                               : ChartRow::tr("not drawn: %n idle group(s) with lag, up to %1 for %2", nullptr, count)
                                     .arg(models::format::count(furthest->lag), furthest->id);
}

QStringList withInterruptedLines(QStringList ranked, const QStringList& shown,
                                 const models::metrics::MetricsStore& store, Quantity quantity, Scope scope) {
    constexpr qint64 kInterruptionMaxMs = 120'000;
    for (const auto& name : shown) {
        const auto* series = store.series({quantity, scope, name});
        if (series != nullptr && std::isnan(series->last()) &&
            series->lastMs() - series->lastValueMs() < kInterruptionMaxMs) {
            ranked.removeOne(name);
            ranked.prepend(name);
        }
    }
    return ranked;
}

ChartRow::ChartRow(shell::PageContext& context, models::session::ClusterSession* session, charts::TimeAxis* axis, shell::Page* page)
    : QWidget(page), m_session(session) {
    auto* row = widgets::cardRow();
    row->setContentsMargins(0, 0, 0, 0);
    setLayout(row);

    m_flowCard = new widgets::Card(QString(), {}, this);
    m_flow = new TimeChart({}, Unit::MessagesPerSecond, session->metrics(), axis, m_flowCard);
    m_flow->setEmptyText(tr("Collecting data…"));
    auto& actions = context.actions();
    const QString here = QStringLiteral("overview");
    const auto add = [&](const QString& id, const QString& text, By by, bool bytes, bool setsBy) {
        auto* action = actions.add({.id = QStringLiteral("overview.chart.") + id,
                                    .text = text,
                                    .context = here,
                                    .explanation = tr("Choose what the overview chart shows"),
                                    .run =
                                        [this, by, bytes, setsBy] {
                                            choose(setsBy ? by : m_by, setsBy ? m_bytes : bytes);
                                            emit chosen();
                                        }},
                                   page);
        action->setCheckable(true);
        m_choices.append(action);
    };
    add(QStringLiteral("topic"), tr("Chart by topic"), By::Topic, false, true);
    add(QStringLiteral("broker"), tr("Chart by broker"), By::Broker, false, true);
    add(QStringLiteral("cluster"), tr("Chart the whole cluster"), By::Cluster, false, true);
    add(QStringLiteral("messages"), tr("Chart messages"), By::Topic, false, false);
    add(QStringLiteral("bytes"), tr("Chart bytes"), By::Topic, true, false);
    m_choice = widgets::localAction(this, tr("by topic"), [this] {
        QMenu menu(this);
        for (int i = 0; i < m_choices.size(); ++i) {
            if (i == 3)
                menu.addSeparator();
            menu.addAction(m_choices[i]);
        }
        auto* button = findChild<widgets::Button*>(QStringLiteral("chartChoice"));
        menu.exec(button ? button->mapToGlobal(QPoint(0, button->height() + 2)) : QCursor::pos());
    });
    auto* choice = (new widgets::Button(m_choice, theme::ButtonKind::Quiet, m_flowCard))->small();
    choice->setObjectName(QStringLiteral("chartChoice"));
    m_flowCard->head()->insertWidget(2, choice);
    m_flowCard->head()->addWidget(m_flow->legend(), 100);
    m_flowCard->head()->addWidget(m_flow->menuButton());
    m_flowCard->body()->addWidget(m_flow, 1);

    auto* lagCard = m_lagCard = new widgets::Card(tr("Lag by group"), {}, this);
    m_lag = new TimeChart(tr("Lag by group"), Unit::Messages, session->metrics(), axis, lagCard);
    m_lag->setEmptyText(emptyLagText(nullptr));
    lagCard->head()->addWidget(m_lag->legend(), 100);
    lagCard->head()->addWidget(m_lag->menuButton());
    lagCard->body()->addWidget(m_lag, 1);
    m_uncharted = (new widgets::PlainLabel({}, lagCard, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    lagCard->body()->addWidget(m_uncharted);

    for (auto* card : {m_flowCard, lagCard}) {
        card->body()->setContentsMargins(14, 7, 14, 7);
        row->addWidget(card, 1);
    }
    retitle();
}

void ChartRow::retitle() {
    static const char* const kMessages = QT_TR_NOOP("Messages per second");
    static const char* const kBytes = QT_TR_NOOP("Bytes per second");
    const QString title = tr(m_bytes ? kBytes : kMessages);
    m_flowCard->setTitle(title);
    m_flow->setTitle(title, m_bytes ? Unit::BytesPerSecond : Unit::MessagesPerSecond);
    const QString by = m_by == By::Topic ? tr("by topic") : m_by == By::Broker ? tr("by broker") : tr("whole cluster");
    m_choice->setText(by + QStringLiteral(" \u25be"));
    m_choice->setToolTip(tr("What the chart shows"));
    for (int i = 0; i < m_choices.size(); ++i)
        m_choices[i]->setChecked(i < 3 ? static_cast<int>(m_by) == i : m_bytes == (i == 4));
}

/// Beside the title where the names have room; else in a line of its own.
void ChartRow::placeLegend(widgets::Card* card, QWidget* legend) {
    auto* head = card->head();
    const QMargins margins = card->body()->contentsMargins();
    int room = card->width() - margins.left() - margins.right();
    for (int i = 0; i < head->count(); ++i)
        if (const auto* widget = head->itemAt(i)->widget();
            widget != nullptr && widget != legend && !widget->isHidden())
            room -= widget->sizeHint().width() + head->spacing();
    const bool beside = head->indexOf(legend) >= 0;
    const bool fits = legend->sizeHint().width() <= room;
    if (beside == fits)
        return;
    if (fits) {
        card->body()->removeWidget(legend);
        head->insertWidget(head->count() - 1, legend, 100);
    } else {
        head->removeWidget(legend);
        card->body()->insertWidget(2, legend); // after the head and its note
    }
}

void ChartRow::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    refresh();
}

void ChartRow::choose(By by, bool bytes) {
    m_by = by;
    m_bytes = bytes;
    retitle();
    refresh();
}

void ChartRow::refresh() {
    const auto* store = m_session->metrics();
    const auto lines = [this, store](const TimeChart* chart, Quantity quantity, Scope scope,
                                     const std::function<QString(const QString&)>& named) {
        QStringList ranked = store->entities(quantity, scope);
        // Kafka's own topics are no traffic of the user's.
        if (scope == Scope::Topic)
            ranked.removeIf(models::isInternalTopic);
        if (const auto groups = m_session->groups(); groups && scope == Scope::Group)
            ranked = withoutIdleGroups(ranked, *groups.data, m_activeGroups);
        QStringList shown;
        for (const auto& line : chart->lines())
            if (line.key.quantity == quantity && line.key.scope == scope)
                shown.append(line.key.entity);
        QStringList top = steadyTop(shown, withInterruptedLines(ranked, shown, *store, quantity, scope));
        if (scope == Scope::Broker)
            std::sort(top.begin(), top.end(), [](const QString& a, const QString& b) { return a.toInt() < b.toInt(); });
        QList<charts::ChartLine> all;
        for (const auto& name : top)
            all.append({named(name), {quantity, scope, name}});
        return all;
    };
    const auto same = [](const QString& name) { return name; };
    const Quantity quantity = m_bytes ? Quantity::BytesPerSecond : Quantity::MessagesPerSecond;
    switch (m_by) {
    case By::Topic: m_flow->setLines(lines(m_flow, quantity, Scope::Topic, same)); break;
    case By::Broker: m_flow->setLines(lines(m_flow, quantity, Scope::Broker, [](const QString& id) { return tr("broker %1").arg(id); })); break;
    case By::Cluster: m_flow->setLines({{tr("whole cluster"), {quantity, Scope::Cluster, {}}}}); break;
    }
    const auto topics = m_session->topics();
    const bool stale = topics && topics->health.kind == models::Certainty::Kind::Stale;
    m_flow->setEmptyText(emptyTrafficText(m_session->brokers().data.get(), topics.data.get(), m_bytes));
    m_lag->setLines(lines(m_lag, Quantity::Lag, Scope::Group, same));
    placeLegend(m_flowCard, m_flow->legend());
    placeLegend(m_lagCard, m_lag->legend());
    const auto groups = m_session->groups();
    m_lag->setEmptyText(stale ? tr("Lag is unknown while there is no connection.")
                              : emptyLagText(groups.data.get(), m_session->hasLimitedAccess()));
    m_uncharted->setText(groups && !stale ? uncharted(*groups.data, m_lag->lines()) : QString());
    m_uncharted->setVisible(!m_uncharted->text().isEmpty());
}

} // namespace ui::overview
