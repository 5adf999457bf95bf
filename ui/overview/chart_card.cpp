#include "ui/overview/chart_card.h"

#include "models/base/names.h"
#include "models/series/ranking.h"
#include "ui/overview/chart_lines.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QMenu>

namespace ui::overview {

ChartCard::ChartCard(const models::series::MetricsStore* store, charts::TimeAxis* axis, QWidget* parent)
    : Card(QString(), {}, parent)
    , m_store(store)
    , m_axis(axis)
    , m_ranking(new models::series::Ranking(store, this))
    , m_chart(new charts::TimeChart({}, charts::Unit::Messages, store, axis, this))
    , m_choices(new QMenu(this))
    , m_openChoices(widgets::localAction(this, {}, [] {}))
    , m_notes(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Tertiary)) {
    constexpr int kPlotHeight = 190;
    auto* choice = (new widgets::Button(m_openChoices, theme::ButtonKind::Quiet, this))->small();
    choice->setObjectName(QStringLiteral("chartChoice"));
    connect(m_openChoices, &QAction::triggered, this,
            [this, choice] { m_choices->popup(choice->mapToGlobal(QPoint(0, choice->height() + 2))); });
    head()->insertWidget(2, choice);
    m_notes->setAlignment(Qt::AlignTrailing | Qt::AlignVCenter);
    head()->addWidget(m_notes->shrinkable());
    head()->addWidget(m_chart->menuButton());
    m_chart->setMinimumHeight(theme::scaled(this, kPlotHeight));
    body()->setContentsMargins(14, 7, 14, 7);
    body()->setSpacing(2);
    body()->addWidget(m_chart, 1);
    body()->addWidget(m_chart->legend(kChartLinesMax + 1));
    m_notes->hide();
    connect(m_ranking, &models::series::Ranking::changed, this, &ChartCard::rankingChanged);
}

void ChartCard::setTitles(const QString& title, charts::Unit unit, const QString& choice) {
    setTitle(title);
    m_chart->setTitle(title, unit);
    m_openChoices->setText(choice + QStringLiteral(" \u25be"));
    m_openChoices->setToolTip(tr("What the chart shows"));
}

void ChartCard::setReadingPast(bool isReading) {
    m_isReadingPast = isReading;
    m_chart->setReadingPast(isReading);
}

QStringList ChartCard::drawn(models::series::Quantity quantity, models::series::Scope scope) const {
    QStringList names;
    for (const auto& line : m_chart->lines())
        if (line.key.quantity == quantity && line.key.scope == scope && !isOthersKey(line.key))
            names.append(line.key.entity);
    return names;
}

QStringList ChartCard::chooseEntities(const Entities& entities, QStringList ranked) {
    using namespace models::series;
    QStringList shown = drawn(entities.quantity, entities.scope);
    if (m_ranking->isLoading() && !shown.isEmpty())
        return shown;
    if (std::exchange(m_chosenForSpanMs, m_axis->spanMs()) != m_axis->spanMs())
        shown.clear();
    const auto recentWeight = [&](const QString& name) {
        const auto* series = m_store->series({entities.quantity, entities.scope, name});
        return series == nullptr ? 0 : weightOf(series->pieces(), entities.quantity, m_axis->fromMs(), m_axis->toMs());
    };
    const auto pastWeight = [&](const QString& name) {
        return weightOf(m_store->reconstruction({entities.quantity, entities.scope, name}).pieces, entities.quantity,
                        m_axis->fromMs(), m_axis->toMs());
    };
    if (m_isReadingPast)
        std::ranges::stable_partition(ranked, [&shown](const QString& name) { return shown.contains(name); });
    QStringList chosen = chooseLines({entities.troubled, ranked, shown, recentWeight, pastWeight});
    if (entities.scope == Scope::Broker)
        std::ranges::sort(chosen, {}, [](const QString& id) { return id.toInt(); });
    return chosen;
}

void ChartCard::showEntities(const Entities& entities) {
    using namespace models::series;
    const auto keyOf = [&entities](const QString& name) { return SeriesKey{entities.quantity, entities.scope, name}; };
    QStringList ranked;
    if (entities.scope != Scope::Cluster) {
        m_ranking->want(entities.quantity, entities.scope, m_axis->fromMs(), m_axis->toMs());
        ranked = m_ranking->entities();
    }
    if (entities.scope == Scope::Topic)
        ranked.removeIf(models::isInternalTopic);
    QSet<QString> all(ranked.cbegin(), ranked.cend());
    for (const auto& name : entities.likely) {
        if (!all.contains(name))
            ranked.append(name);
        all.insert(name);
    }
    for (const auto& name : entities.current) {
        // A line at zero says that a group keeps up. An idle topic is not worth one.
        if (entities.scope != Scope::Topic && !all.contains(name) && m_store->series(keyOf(name)) != nullptr)
            ranked.append(name);
        all.insert(name);
    }

    Entities wanted = entities;
    const QSet<QString> leftOut(entities.leftOut.cbegin(), entities.leftOut.cend());
    const auto isLeftOut = [&leftOut](const QString& name) { return leftOut.contains(name); };
    if (std::ranges::all_of(ranked, isLeftOut)) {
        wanted.leftOut.clear();
    } else {
        ranked.removeIf(isLeftOut);
        wanted.troubled.removeIf(isLeftOut);
        all.subtract(leftOut);
    }
    QList<charts::ChartLine> lines;
    if (entities.scope == Scope::Cluster)
        lines.append({tr("whole cluster"), keyOf({})});
    for (const auto& name : entities.scope == Scope::Cluster ? QStringList() : chooseEntities(wanted, ranked)) {
        lines.append({entities.scope == Scope::Broker ? tr("broker %1").arg(name) : name, keyOf(name)});
        all.remove(name);
    }
    if (const auto others = static_cast<int>(all.size()); others > 0 && !lines.isEmpty())
        lines.append({isLevel(entities.quantity) ? tr("Worst of %Ln other(s)", nullptr, others)
                                                 : tr("Sum of %Ln other(s)", nullptr, others),
                      othersKey(entities.quantity, entities.scope)});
    QList<SeriesKey> leftOutKeys;
    for (const auto& name : std::as_const(wanted.leftOut))
        leftOutKeys.append(keyOf(name));
    m_chart->setLines(lines, leftOutKeys);

    QStringList notes{m_chart->namesNote()};
    if (const auto count = static_cast<int>(leftOutKeys.size()); count > 0)
        notes.prepend(tr("Without %Ln muted or idle group(s)", nullptr, count));
    notes.removeAll(QString());
    m_notes->setText(notes.join(QStringLiteral("  \u00b7  ")));
    m_notes->setVisible(!notes.isEmpty());
}

} // namespace ui::overview
