#include "ui/clusters/clusters_card.h"

#include "models/activity/past_request.h"
#include "models/base/format.h"
#include "models/series/past_view.h"
#include "models/session/cluster_session.h"
#include "ui/clusters/cluster_row.h"
#include "ui/theme/text_line.h"
#include "ui/widgets/accessible.h"
#include "ui/widgets/label.h"

#include <QPainter>
#include <QStyle>

namespace ui::clusters {

namespace {

constexpr qint64 kMinuteMs = 60'000;
/// The sparklines share the shortest of these periods that holds what Samsa knows.
constexpr std::array kPeriodsMs{15 * kMinuteMs, 60 * kMinuteMs, 360 * kMinuteMs};
constexpr int kSparkColumns = 60;

/// One value for each column of the period. The column that has just begun is left out.
QList<double> ratesOf(models::series::PastView& past, qint64 periodMs, qint64 nowMs) {
    const models::series::SeriesKey key{
        models::series::Quantity::MessagesPerSecond, models::series::Scope::Cluster, {}};
    const qint64 stepMs = models::series::columnStepMs(periodMs, kSparkColumns);
    const qint64 toMs = nowMs / stepMs * stepMs;
    const qint64 fromMs = toMs - periodMs;
    past.want({key}, fromMs, toMs, kSparkColumns);
    QList<double> rates(periodMs / stepMs, models::series::kGap);
    for (const auto& bucket : past.cut(key, fromMs, toMs, kSparkColumns))
        if (const qint64 index = (bucket.startMs - fromMs) / stepMs; index >= 0 && index < rates.size())
            rates[index] = bucket.mean;
    return rates;
}

} // namespace

/// The titles of the columns. Screen readers get them with each row's figures.
class ClustersCard::Titles : public QWidget {
public:
    using QWidget::QWidget;
    void setPeriod(qint64 periodMs) {
        if (std::exchange(m_periodMs, periodMs) != periodMs)
            update();
    }
    [[nodiscard]] QSize sizeHint() const override { return {100, theme::of(this).rowHeight()}; }
    [[nodiscard]] QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        const Columns columns(this);
        const QFont font = theme::of(this).font(theme::Face::Small);
        QPainter painter(this);
        painter.setLayoutDirection(layoutDirection());
        painter.setPen(theme::of(this).ink2);
        const auto draw = [&](const QString& title, const QRect& cell, Qt::Alignment alignment = Qt::AlignLeading) {
            theme::drawLine(&painter, font, QStyle::visualRect(layoutDirection(), rect(), cell),
                            Qt::AlignVCenter | alignment, theme::elided(font, title, Qt::ElideRight, cell.width()));
        };
        draw(ClustersCard::tr("Cluster"), columns.name);
        draw(ClustersCard::tr("State"), columns.state);
        if (columns.isNarrow)
            draw(ClustersCard::tr("Traffic"), columns.rate, Qt::AlignTrailing);
        else
            draw(ClustersCard::tr("Traffic, last %1").arg(models::format::duration(m_periodMs)),
                 columns.spark | columns.rate);
        draw(ClustersCard::tr("Most behind"), columns.behind);
        draw(ClustersCard::tr("Fullest disk"), columns.disk);
        draw(ClustersCard::tr("Review"), columns.review, Qt::AlignTrailing);
    }

private:
    qint64 m_periodMs = kPeriodsMs.front();
};

ClustersCard::ClustersCard(QWidget* parent)
    : Card(parent)
    , m_headline(new widgets::PlainLabel({}, this, theme::Face::Title))
    , m_titles(new Titles(this))
    , m_list(new QVBoxLayout) {
    widgets::setAccessibleRole(this, QAccessible::Grouping);
    setAccessibleName(tr("Clusters"));
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Minimum);
    auto* more = widgets::localAction(this, {}, [this] {
        m_showsAll = !m_showsAll;
        arrange();
    });
    m_more = (new widgets::Button(more, theme::ButtonKind::Quiet, this))->small();
    m_headline->setWordWrap(true);
    auto* top = new QHBoxLayout;
    top->setContentsMargins(12, 13, 7, 10);
    top->setSpacing(theme::kGap);
    top->addWidget(m_headline, 1);
    top->addWidget(m_more, 0, Qt::AlignTop);
    body()->setContentsMargins(1, 1, 1, 1);
    body()->setSpacing(0);
    body()->addLayout(top);
    body()->addWidget(m_titles);
    body()->addLayout(m_list);
}

ClustersCard::Row ClustersCard::makeRow(const QString& key, models::session::ClusterSession* session) {
    auto* open = widgets::localAction(this, {}, [this, key] { emit chosen(key); });
    auto* row = new ClusterRow(open, this);
    open->setParent(row);
    connect(row, &ClusterRow::remedyWanted, this, [this, key](Remedy remedy) { emit remedyWanted(key, remedy); });
    connect(row, &ClusterRow::reviewWanted, this, [this, key] { emit reviewWanted(key); });
    auto* past = new models::series::PastView(session->metrics(), session->metrics()); // It must not outlive the store.
    connect(row, &QObject::destroyed, past, &QObject::deleteLater);
    return {row, past, new models::activity::PastRequest(session, row), session};
}

void ClustersCard::setClusters(const QList<ClusterFacts>& clusters,
                               const QHash<QString, models::session::ClusterSession*>& sessions, qint64 nowMs) {
    m_headline->setText(headlineOf(clusters));
    const auto removed = m_rows.removeIf([&sessions](const std::pair<const QString&, Row&>& each) {
        if (each.second.session != nullptr && each.second.session == sessions.value(each.first))
            return false;
        each.second.widget->hide();
        each.second.widget->deleteLater();
        return true;
    });
    QStringList names;
    for (const ClusterFacts& facts : clusters)
        names.append(facts.name);
    QStringList order;
    for (const ClusterFacts& facts : clusters) {
        if (!m_rows.contains(facts.key))
            m_rows.insert(facts.key, makeRow(facts.key, sessions.value(facts.key)));
        m_rows[facts.key].widget->setFacts(facts, names);
        order.append(facts.key);
    }
    if (removed > 0 || order.size() != m_order.size() || (order != m_order && !underMouse())) {
        m_order = order;
        arrange();
    }
    refreshTraffic(nowMs);
}

void ClustersCard::arrange() {
    QWidget* before = m_more;
    for (qsizetype i = 0; i < m_order.size(); ++i) {
        ClusterRow* row = m_rows[m_order[i]].widget;
        m_list->removeWidget(row);
        m_list->addWidget(row);
        row->raise(); // Screen readers follow the order of the children.
        row->setVisible(m_showsAll || i < kRowsAtFirst);
        before = row->followInTabOrder(before);
    }
    m_more->action()->setText(m_showsAll ? tr("Show fewer") : tr("Show all %1").arg(m_order.size()));
    m_more->setVisible(m_order.size() > kRowsAtFirst);
}

void ClustersCard::refreshTraffic(qint64 nowMs) {
    qint64 periodMs = kPeriodsMs.front();
    for (const Row& row : std::as_const(m_rows)) {
        const qint64 sinceMs = row.session->metrics()->shownSinceMs(nowMs, kPeriodsMs.back());
        for (std::size_t i = 1; i < kPeriodsMs.size(); ++i)
            if (sinceMs > 0 && nowMs - sinceMs > kPeriodsMs[i - 1])
                periodMs = std::max(periodMs, kPeriodsMs[i]);
    }
    m_titles->setPeriod(periodMs);
    for (const Row& row : std::as_const(m_rows)) {
        const bool isDrawn =
            !row.widget->isHidden() && row.widget->facts().standing < ClusterFacts::Standing::NotConnected;
        if (isDrawn)
            row.widget->setTraffic(ratesOf(*row.past, periodMs, nowMs));
        if (isDrawn && isVisible() && !window()->isMinimized())
            row.request->wantClusterTraffic(nowMs - kPeriodsMs.back(), nowMs);
        else
            row.request->pause();
    }
}

void ClustersCard::hideEvent(QHideEvent* event) {
    Card::hideEvent(event);
    for (const Row& row : std::as_const(m_rows))
        row.request->pause();
}

} // namespace ui::clusters
