#include "ui/metrics/metrics_page.h"

#include "models/prometheus/prometheus_settings.h"
#include "models/session/cluster_session.h"
#include "ui/changes/service_setup.h"
#include "ui/charts/chart_commands.h"
#include "ui/charts/time_axis.h"
#include "ui/metrics/measure_card.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/state_view.h"

#include <QDateTime>
#include <QGridLayout>
#include <QScrollArea>
#include <QUrl>

namespace ui::metrics {

using namespace Qt::StringLiterals;
namespace prometheus = models::prometheus;

namespace {

constexpr std::array kSplits{models::series::Scope::Cluster, models::series::Scope::Broker,
                             models::series::Scope::Topic};
constexpr int kByBroker = 1;
constexpr int kByTopic = 2;

struct Span {
    const char* name;
    qint64 minutes;
};
constexpr std::array<Span, 5> kSpans{{{"15min", 15}, {"1h", 60}, {"6h", 360}, {"1d", 1440}, {"7d", 10'080}}};
constexpr int kUsualSpan = 1;

const Span& spanAt(int index) {
    return kSpans.at(static_cast<std::size_t>(index));
}

models::series::Scope splitAt(int index) {
    return kSplits.at(static_cast<std::size_t>(index));
}

} // namespace

MetricsPage::MetricsPage(shell::PageContext& context, models::session::ClusterSession* session,
                         models::changes::ChangeService* changes, QWidget* parent)
    : Page(context, parent)
    , m_session(session)
    , m_axis(new charts::TimeAxis(this)) {
    m_stack = new widgets::StateStack(makeContent(), this);
    m_stack->state()->asCard();
    auto* whole = new QVBoxLayout(this);
    whole->setContentsMargins({});
    whole->addWidget(m_stack);
    addActions(changes);
    m_axis->setDefaultSpan(spanAt(kUsualSpan).minutes * 60'000);
    context.onTick(this, [this] { tick(); });
    readAgain();
}

QWidget* MetricsPage::makeContent() {
    auto* content = widgets::pageScroll(this);
    QWidget* inside = content->widget();
    auto* layout = widgets::pageLayout(inside);

    m_by = new widgets::SegmentedChoice({tr("Cluster"), tr("Brokers"), tr("Topics")}, inside);
    m_by->setAccessibleName(tr("How to split the charts"));
    m_by->setCurrent(kByBroker);
    m_topics = new widgets::ChoiceBox(inside);
    m_topics->setAccessibleName(tr("Topic"));
    m_topics->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    m_topics->setMinimumContentsLength(16);
    m_span = new widgets::SegmentedChoice({tr("15 min"), tr("1 h"), tr("6 h"), tr("1 day"), tr("7 days")}, inside);
    m_span->setAccessibleName(tr("Period"));
    m_span->setCurrent(kUsualSpan);
    auto* choices = new widgets::FlowLayout(theme::kCardGap);
    choices->addWidget(m_by);
    choices->addWidget(m_topics);
    choices->addWidget(m_span);
    layout->addLayout(choices);

    using enum prometheus::Measure;
    auto* grid = new QGridLayout;
    grid->setSpacing(layout->spacing());
    for (const auto measure : {BytesIn, BytesOut, ProduceLatency, FetchLatency, MessagesIn, IdleHandlers, Lag}) {
        const auto index = static_cast<int>(m_cards.size());
        m_cards.append(new MeasureCard(measure, m_session->metrics(), m_axis, inside));
        grid->addWidget(m_cards.last(), index / 2, index % 2, 1, measure == Lag ? 2 : 1);
        grid->setColumnStretch(index % 2, 1);
    }
    layout->addLayout(grid, 1);

    const auto choose = [this] {
        readAgain();
        emit locationChanged();
    };
    connect(m_by, &widgets::SegmentedChoice::chosen, this, choose);
    connect(m_topics, &QComboBox::activated, this, [this, choose](int index) {
        m_topic = index > 0 ? m_topics->itemText(index) : QString();
        choose();
    });
    connect(m_span, &widgets::SegmentedChoice::chosen, this, [this](int index) {
        m_axis->setDefaultSpan(spanAt(index).minutes * 60'000);
        emit locationChanged();
    });
    return content;
}

void MetricsPage::addActions(models::changes::ChangeService* changes) {
    const QString kind = u"metrics"_s;
    auto* flow = new changes::ChangeFlow(changes, context(), this);
    m_refresh = context().actions().add({.id = u"metrics.again"_s,
                                         .text = tr("Refresh"),
                                         .key = QKeySequence(tr("F5")),
                                         .context = kind,
                                         .explanation = tr("Ask Prometheus again"),
                                         .run = [this] { readAgain(); }},
                                        this);
    m_setUp = context().actions().add({.id = u"metrics.setUp"_s,
                                       .text = tr("Set the Prometheus server…"),
                                       .context = kind,
                                       .explanation = tr("Say which Prometheus server has this cluster's metrics"),
                                       .run = [this, flow] { changes::openServiceSetup(context(), flow, this); }},
                                      this);
    charts::addChartCommands(context(), this, kind);
}

void MetricsPage::open(const shell::Location& place) {
    const auto before = location();
    for (int i = 0; i < std::ssize(kSplits); ++i)
        if (prometheus::nameOf(splitAt(i)) == place.view.value(u"by"_s))
            m_by->setCurrent(i);
    m_topic = place.name;
    if (!m_topic.isEmpty())
        m_by->setCurrent(kByTopic);
    for (int i = 0; i < std::ssize(kSpans); ++i) {
        if (i != m_span->current() && place.view.value(u"span"_s) == QLatin1String(spanAt(i).name)) {
            m_span->setCurrent(i);
            m_axis->setDefaultSpan(spanAt(i).minutes * 60'000);
        }
    }
    if (location() != before)
        readAgain();
    tick();
}

shell::Location MetricsPage::location() const {
    return {m_session->key(),
            u"metrics"_s,
            m_by->current() == kByTopic ? m_topic : QString(),
            {{u"by"_s, prometheus::nameOf(splitAt(m_by->current()))},
             {u"span"_s, QLatin1String(spanAt(m_span->current()).name)}}};
}

shell::PageHeader MetricsPage::header() const {
    if (!prometheus::isConfigured(m_config))
        return {.title = tr("Metrics")};
    return {.title = tr("Metrics"), .actions = {m_setUp, m_refresh}};
}

QStringList MetricsPage::status() const {
    if (!prometheus::isConfigured(m_config))
        return {};
    const QString url = m_config.properties.value(prometheus::kUrlSetting).section(u',', 0, 0).trimmed();
    QStringList parts{tr("Prometheus at %1").arg(QUrl(url).toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery))};
    if (const QString selector = m_config.properties.value(prometheus::kSelectorSetting); !selector.isEmpty())
        parts.append(selector);
    return parts;
}

QWidget* MetricsPage::firstFocus() {
    return m_stack->showsContent() ? m_by : nullptr;
}

void MetricsPage::listTopics() {
    const auto& topics = m_session->topics();
    m_topicsGeneration = topics.generation;
    QStringList names = topics ? topics->names(true) : QStringList();
    if (!m_topic.isEmpty() && !names.contains(m_topic)) // Prometheus also remembers deleted topics.
        names.prepend(m_topic);
    names.prepend(tr("Busiest topics"));
    if (names != m_topics->choices() ||
        (m_topics->currentIndex() > 0 ? m_topics->currentText() : QString()) != m_topic) {
        m_topics->setChoices(names);
        m_topics->setCurrentIndex(m_topic.isEmpty() ? 0 : static_cast<int>(names.lastIndexOf(m_topic)));
    }
}

void MetricsPage::tick() {
    if (m_session->config().client != m_config)
        readAgain();
    if (m_by->current() == kByTopic && m_session->topics().generation != m_topicsGeneration)
        listTopics();
    m_axis->tick(QDateTime::currentMSecsSinceEpoch());
}

void MetricsPage::readAgain() {
    m_config = m_session->config().client;
    m_topics->setVisible(m_by->current() == kByTopic);
    listTopics();
    if (prometheus::isConfigured(m_config)) {
        for (auto* card : std::as_const(m_cards))
            card->read(m_config, splitAt(m_by->current()), m_topic);
        m_stack->showContent();
    } else {
        m_stack->state()->showEmpty(tr("No Prometheus server"),
                                    tr("Kafka's protocol does not report bytes in and out, request latency or idle "
                                       "handlers. If Prometheus watches this cluster, Samsa can chart them."),
                                    m_setUp, u"activity"_s);
        m_stack->showState();
    }
    emit headerChanged();
}

} // namespace ui::metrics
