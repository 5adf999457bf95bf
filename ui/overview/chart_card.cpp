#include "ui/overview/chart_card.h"

#include "models/base/names.h"
#include "models/series/ranking.h"
#include "models/series/reconstruction.h"
#include "ui/overview/chart_lines.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"

#include <QMenu>
#include <cmath>

namespace ui::overview {

ChartCard::ChartCard(const models::series::MetricsStore* store, charts::TimeAxis* axis, QWidget* parent)
    : Card(QString(), {}, parent)
    , m_store(store)
    , m_axis(axis)
    , m_ranking(new models::series::Ranking(store, this))
    , m_chart(new charts::TimeChart({}, charts::Unit::Messages, store, axis, this))
    , m_choices(new QMenu(this))
    , m_openChoices(widgets::localAction(this, {}, [] {}))
    , m_leftOut(new widgets::DoubtedLabel(this, theme::Face::Small, theme::Ink::Tertiary)) {
    constexpr int kPlotHeight = 190;
    auto* choice = (new widgets::Button(m_openChoices, theme::ButtonKind::Quiet, this))->small();
    choice->setObjectName(QStringLiteral("chartChoice"));
    connect(m_openChoices, &QAction::triggered, this,
            [this, choice] { m_choices->popup(choice->mapToGlobal(QPoint(0, choice->height() + 2))); });
    head()->insertWidget(2, choice);
    head()->addWidget(m_leftOut->shrinkable());
    head()->addWidget(m_chart->menuButton());
    m_chart->setMinimumHeight(theme::scaled(this, kPlotHeight));
    body()->setContentsMargins(14, 7, 14, 7);
    body()->setSpacing(2);
    body()->addWidget(m_chart, 1);
    body()->addWidget(m_chart->legend(kChartLinesMax + 1));
    m_leftOut->hide();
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

/// The highest mean over a thirtieth of the period, of what memory has. The ranking stands in for what only the history
/// has, such as the time before Samsa was last closed.
double ChartCard::peakOf(const models::series::SeriesKey& key) const {
    using namespace models::series;
    constexpr int kParts = 30;
    const auto* series = m_store->series(key);
    const Pieces pieces =
        watchedOrReconstructed(series != nullptr ? series->pieces() : Pieces(), m_store->reconstruction(key).pieces);
    const double weight = m_ranking->weight(key.entity);
    double peak = isLevel(key.quantity) ? weight : weight * 1000 / static_cast<double>(m_axis->spanMs());
    for (const auto& bucket : cutOf(pieces, m_axis->fromMs(), m_axis->toMs(), kParts))
        peak = std::fmax(peak, bucket.mean);
    return peak;
}

QStringList ChartCard::chooseEntities(const Entities& entities, QStringList ranked) {
    using namespace models::series;
    constexpr qsizetype kWeighedMax = 30;
    QStringList shown = drawn(entities.quantity, entities.scope);
    shown.removeAll(m_onlyOther);
    if (m_ranking->isLoading() && !shown.isEmpty())
        return shown;
    if (std::exchange(m_chosenForSpanMs, m_axis->spanMs()) != m_axis->spanMs())
        shown.clear();
    QHash<QString, double> peaks;
    for (const auto& name : shown + ranked.mid(0, kWeighedMax) + entities.likely.mid(0, kWeighedMax))
        if (!peaks.contains(name))
            peaks.insert(name, peakOf({entities.quantity, entities.scope, name}));
    ranked = withHighestPeaks(ranked, peaks);
    if (m_isReadingPast)
        std::ranges::stable_partition(ranked, [&shown](const QString& name) { return shown.contains(name); });
    QStringList chosen =
        chooseLines({entities.troubled, ranked, shown, [&peaks](const QString& name) { return peaks.value(name); }});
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
    const auto addLine = [&](const QString& name) {
        lines.append({entities.scope == Scope::Broker ? tr("broker %1").arg(name) : name, keyOf(name)});
        all.remove(name);
    };
    for (const auto& name : entities.scope == Scope::Cluster ? QStringList() : chooseEntities(wanted, ranked))
        addLine(name);
    m_onlyOther = all.size() == 1 && !lines.isEmpty() ? *all.cbegin() : QString();
    if (!m_onlyOther.isEmpty()) {
        addLine(m_onlyOther);
        lines.last().colour = kChartLinesMax; // The theme's last color is gray.
    }
    if (const auto others = static_cast<int>(all.size()); others > 0 && !lines.isEmpty())
        lines.append({isLevel(entities.quantity) ? tr("Worst of %Ln other(s)", nullptr, others)
                                                 : tr("Sum of %Ln other(s)", nullptr, others),
                      othersKey(entities.quantity, entities.scope)});
    QList<SeriesKey> leftOutKeys;
    for (const auto& name : std::as_const(wanted.leftOut))
        leftOutKeys.append(keyOf(name));
    m_chart->setLines(lines, leftOutKeys);
    showLeftOut(wanted.leftOut);
}

void ChartCard::showLeftOut(const QStringList& names) {
    constexpr qsizetype kNamedMax = 5;
    const auto count = static_cast<int>(names.size());
    QStringList named = names.mid(0, kNamedMax);
    if (count > kNamedMax)
        named.append(tr("%Ln more", nullptr, count - static_cast<int>(kNamedMax)));
    m_leftOut->setVisible(count > 0);
    m_leftOut->set(tr("%Ln left out", nullptr, count),
                   tr("Muted and abandoned groups would flatten the other lines, so the chart leaves out %1.")
                       .arg(QLocale().createSeparatedList(named)));
}

} // namespace ui::overview
