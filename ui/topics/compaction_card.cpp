#include "ui/topics/compaction_card.h"

#include "models/base/format.h"
#include "models/compaction/forecast_table_model.h"
#include "models/compaction/survey_estimator.h"
#include "models/lab/lab_action.h"
#include "models/session/cluster_session.h"
#include "ui/changes/change_flow.h"
#include "ui/changes/settings_editor.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"
#include "ui/widgets/state_view.h"
#include "ui/widgets/table_delegate.h"
#include "ui/widgets/table_view.h"

#include <QDateTime>
#include <QJsonDocument>
#include <QPainter>
#include <QProgressBar>
#include <QVBoxLayout>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::compaction::CompactionAnalysis;
using models::compaction::CompactionSettings;
using models::compaction::ForecastTableModel;
using models::compaction::When;
using models::session::ClusterSession;
namespace format = models::format;

namespace {
constexpr int kRowsAtLeast = 2 * theme::kFieldHeight - 8, kStateAtLeast = 130;
constexpr int kRoomForLines = 340; ///< A lower card shows its caveats in one line.

constexpr qint64 kAutoMeasureBytesMax = 256LL << 20; ///< A larger topic is read only after a click on Analyze.
constexpr qint64 kMeasureAgainMs = 5000;
constexpr int kBarSteps = 1000;
constexpr theme::Tone kTones[] = {theme::Tone::Good, theme::Tone::Warn, theme::Tone::Bad, theme::Tone::Neutral,
                                  theme::Tone::Info};
constexpr int kRemovable = 2;

/// The sample of one color in the legend.
class Swatch : public QWidget {
public:
    Swatch(theme::Tone tone, bool hatched, QWidget* parent)
        : QWidget(parent)
        , m_part{1, tone, hatched} {
        setFixedSize(16, 10);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        widgets::drawStack(&painter, QRectF(rect()), {m_part}, theme::of(this), false);
    }

private:
    widgets::StackPart m_part;
};

/// Keeps the height that its wrapped rows need, because a splitter ignores heightForWidth().
class Lines : public QWidget {
public:
    using QWidget::QWidget;
    std::function<void()> onHeight; ///< It is called when the number of rows changes.

protected:
    bool event(QEvent* event) override {
        const bool done = QWidget::event(event);
        if ((event->type() != QEvent::Resize && event->type() != QEvent::LayoutRequest) || layout() == nullptr)
            return done;
        const int before = minimumHeight();
        setMinimumHeight(layout()->heightForWidth(width()));
        if (before != minimumHeight() && onHeight)
            onHeight();
        return done;
    }
};

/// The table's columns are kept under the kind of page that it used to have.
shell::Location columnsPlace(const shell::Location& place) {
    return {place.cluster, u"compaction"_s, {}, {}};
}

QString bytesText(double bytes) {
    return format::bytes(qRound64(bytes));
}

} // namespace

CompactionCard::CompactionCard(shell::PageContext& context, ClusterSession* session, CompactionTools tools,
                               changes::SettingsEditor* editor, QWidget* page)
    : Card(tr("What compaction removes"), {}, page)
    , m_context(context)
    , m_session(session)
    , m_tools(std::move(tools))
    , m_editor(editor)
    , m_analysis(new CompactionAnalysis(m_tools.jobs, this))
    , m_model(new ForecastTableModel(this)) {
    m_measure = context.actions().add(
        {.id = u"compaction.measure"_s,
         .text = tr("Analyze"),
         .context = u"topic-settings"_s,
         .explanation = tr("Read the topic once and estimate what compaction would remove. Nothing is changed."),
         .run =
             [this] {
                 measure();
                 emit analysisStarted();
             }},
        page);
    m_stop = context.actions().add({.id = u"compaction.stop"_s,
                                    .text = tr("Stop the analysis"),
                                    .context = u"topic-settings"_s,
                                    .explanation = tr("Stop the analysis"),
                                    .run = [this] { m_analysis->stop(); }},
                                   page);
    m_measureButton = (new widgets::Button(m_measure, theme::ButtonKind::Quiet, this))->small();
    head()->addWidget(m_measureButton);
    if (m_tools.labChanges != nullptr)
        makeCompactNow(page);
    makeTable();
    connect(m_analysis, &CompactionAnalysis::stateChanged, this, &CompactionCard::refresh);
    connect(m_analysis, &CompactionAnalysis::progressed, this, [this] {
        m_bar->setValue(static_cast<int>(m_analysis->progress() * kBarSteps));
        m_progressText->setText(
            tr("%1 read, %2 of the offsets").arg(m_analysis->progressText(), format::percent(m_analysis->progress())));
    });
    connect(m_analysis, &CompactionAnalysis::forecastChanged, this, &CompactionCard::showForecast);
}

void CompactionCard::makeCompactNow(QWidget* page) {
    using models::lab::LabAction;
    auto* flow = new changes::ChangeFlow(m_tools.labChanges, m_context, page);
    const auto compact = [this, flow] {
        flow->start(LabAction{LabAction::Kind::Compact, m_tools.localName, {m_place.name}}, false);
    };
    m_compactNow = m_context.actions().add(
        {.id = u"compaction.now"_s,
         .text = tr("Compact now"),
         .context = u"topic-settings"_s,
         .safety = shell::Safety::Changes,
         .explanation = tr("Roll the topic's segments and clean them without waiting for the cleaner"),
         .run = compact},
        page);
    head()->addWidget((new widgets::Button(m_compactNow, theme::ButtonKind::Normal, this))->small());
}

void CompactionCard::makeTable() {
    const QStringList words{tr("clean"), tr("dirty, stays"), tr("would be removed"), tr("too recent"),
                            tr("active segment, not cleaned")};
    auto* legend = new QWidget(this);
    auto* flow = new widgets::FlowLayout(10);
    legend->setLayout(flow);
    for (qsizetype i = 0; i < words.size(); ++i) {
        auto* entry = new QWidget(legend);
        auto* line = new QHBoxLayout(entry);
        line->setContentsMargins({});
        line->setSpacing(5);
        line->addWidget(new Swatch(kTones[i], i == kRemovable, entry), 0, Qt::AlignVCenter);
        line->addWidget(new widgets::PlainLabel(words[i], entry, theme::Face::Small, theme::Ink::Secondary));
        flow->addWidget(entry);
    }
    body()->addWidget(legend);

    m_progress = new QWidget(this);
    auto* row = new QHBoxLayout(m_progress);
    row->setContentsMargins({});
    m_bar = new QProgressBar(m_progress);
    m_bar->setRange(0, kBarSteps);
    m_bar->setTextVisible(false);
    m_bar->setAccessibleName(tr("Analysis progress"));
    row->addWidget(m_bar, 1);
    m_progressText = (new widgets::PlainLabel({}, m_progress, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    row->addWidget(m_progressText);
    row->addWidget((new widgets::Button(m_stop, tr("Stop"), theme::ButtonKind::Normal, m_progress))->small());
    m_progress->hide();
    body()->addWidget(m_progress);

    m_table = new widgets::TableView(this);
    m_table->setSource(m_model);
    m_table->setAccessibleName(tr("What compaction removes, by partition"));
    m_table->setInitialWidths({{QStringLiteral("partition"), 110},
                               {QStringLiteral("dirty"), 80},
                               {QStringLiteral("goes"), 210},
                               {QStringLiteral("when"), 140}},
                              QStringLiteral("parts"));
    m_table->setCellStyle([](const QModelIndex& index) {
        widgets::CellStyle look;
        if (index.column() == ForecastTableModel::PartsColumn) {
            for (int i = 0; i < 5; ++i)
                look.stack.append(
                    {index.data(ForecastTableModel::ShareRole + i).toDouble(), kTones[i], i == kRemovable});
        } else if (index.column() != ForecastTableModel::RemovableColumn &&
                   index.column() != ForecastTableModel::DirtyColumn) {
            look.ink = theme::Ink::Secondary;
        }
        return look;
    });
    connect(m_table, &widgets::TableView::stateChanged, this, [this] {
        m_context.setState(columnsPlace(m_place), QStringLiteral("columns"),
                           QJsonDocument(m_table->saveState()).toJson(QJsonDocument::Compact));
    });
    connect(m_table, &widgets::TableView::rowActivated, this, [this](const QString& partition) {
        m_context.go(
            {m_place.cluster, QStringLiteral("messages"), m_place.name, {{QStringLiteral("partition"), partition}}});
    });
    keepNoteInHead();
    m_stack = new widgets::StateStack(m_table, this);
    m_stack->state()->asSecond();
    m_stack->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Ignored); // The table scrolls, so it gives way first.
    m_stack->setMinimumHeight(kRowsAtLeast);
    body()->addWidget(m_stack, 1);
    m_figures = makeFigures();
    body()->addSpacing(6);
    body()->addWidget(m_figures);
    m_caveats = (new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))->shrinkable();
    body()->addWidget(m_caveats);
}

QWidget* CompactionCard::makeFigures() {
    auto* figures = new Lines(this);
    figures->onHeight = [this] { fitCaveats(); };
    auto* flow = new widgets::FlowLayout(18);
    figures->setLayout(flow);
    const auto figure = [&](const QString& title) {
        auto* one = new QWidget(figures);
        auto* column = new QVBoxLayout(one);
        column->setContentsMargins({});
        column->setSpacing(0);
        auto* words = new widgets::PlainLabel(title, one, theme::Face::Small, theme::Ink::Secondary);
        column->addWidget(words);
        auto* line = new QHBoxLayout;
        line->setSpacing(4);
        Figure made{words, new widgets::PlainLabel({}, one, theme::Face::Figure),
                    new widgets::PlainLabel({}, one, theme::Face::Small, theme::Ink::Secondary)};
        line->addWidget(made.value, 0, Qt::AlignBaseline);
        line->addWidget(made.note, 0, Qt::AlignBaseline);
        line->addStretch(1);
        column->addLayout(line);
        flow->addWidget(one);
        return made;
    };
    m_freed = figure(tr("Freed by a regular cleaning"));
    m_keys = figure(tr("Keys with old values"));
    m_tombstones = figure(tr("Tombstones"));
    m_next = figure(tr("Next cleaning without the changes"));
    return figures;
}

void CompactionCard::setTopic(const shell::Location& place) {
    const bool first = m_place.isEmpty();
    m_place = place;
    if (first)
        m_table->restoreState(
            QJsonDocument::fromJson(m_context.state(columnsPlace(place), u"columns"_s).toByteArray()).object());
    m_wasStarted = m_outdated = false;
    m_lastBytes = topicBytes();
    m_analysis->clear();
    m_editor->setConsequences({});
}

qint64 CompactionCard::topicBytes() const {
    const auto topics = m_session->topics();
    const auto* topic = topics ? topics->find(m_place.name) : nullptr;
    return topic == nullptr ? -1 : topic->bytes;
}

void CompactionCard::follow(bool wasAskedFor) {
    const qint64 bytes = topicBytes(); // Sizes arrive a moment after the names.
    const auto survey = m_analysis->survey();
    if (survey && bytes >= 0) {
        m_outdated = m_outdated || bytes < m_lastBytes;
        m_lastBytes = bytes;
    }
    const bool isDue = survey ? m_outdated && m_analysis->state() == CompactionAnalysis::State::Ready &&
                                    QDateTime::currentMSecsSinceEpoch() - survey->takenMs >= kMeasureAgainMs
                              : !m_wasStarted;
    const qint64 limit = wasAskedFor ? kAutoMeasureBytesMax : models::compaction::kPlanBytesMax;
    if (isVisible() && isDue && bytes >= 0 && bytes <= limit)
        measure();
    ask();
    refresh();
}

void CompactionCard::measure() {
    if (m_place.name.isEmpty() || m_session->handle() == nullptr)
        return;
    m_wasStarted = true;
    m_outdated = false;
    m_lastBytes = topicBytes();
    models::compaction::SurveyOptions options;
    if (m_tools.logDirectories)
        options.local.ofBroker = m_tools.logDirectories();
    const auto topics = m_session->topics();
    if (const auto* topic = topics ? topics->find(m_place.name) : nullptr)
        for (const auto& partition : topic->partitions)
            options.local.leaders.insert(partition.id, partition.leader);
    m_bar->setValue(0);
    m_progressText->setText({});
    m_analysis->measure(m_session->config().client, m_place.name, options);
}

void CompactionCard::ask() {
    const auto* model = m_editor->model();
    m_analysis->ask(CompactionSettings::of(model->values(false)), CompactionSettings::of(model->values(true)));
}

void CompactionCard::refresh() {
    const QString name = m_place.name;
    const bool measuring = m_analysis->state() == CompactionAnalysis::State::Measuring;
    m_progress->setVisible(measuring);
    m_stop->setRefusal(measuring ? QString() : tr("No analysis is running"));
    m_measure->setRefusal(measuring                        ? tr("An analysis is already running")
                          : m_session->handle() == nullptr ? tr("The cluster is not connected")
                                                           : QString());
    if (m_compactNow != nullptr)
        m_compactNow->setRefusal(m_session->handle() == nullptr     ? tr("The cluster is not connected")
                                 : m_editor->pendingEditCount() > 0 ? tr("Apply or discard the edited settings first")
                                 : !CompactionSettings::of(m_editor->model()->values(false)).compacts
                                     ? tr("The topic's cleanup.policy does not include compact")
                                     : QString());
    m_measure->setText(m_analysis->survey() ? tr("Analyze again") : tr("Analyze"));
    m_measureButton->setVisible(m_analysis->survey() != nullptr); // Until then, the button is in the middle.
    m_figures->setVisible(m_analysis->survey() != nullptr);
    fitCaveats();
    auto* state = m_stack->state();
    if (m_analysis->survey() != nullptr) {
        if (m_analysis->survey()->partitions.isEmpty() ||
            std::all_of(m_analysis->survey()->partitions.begin(), m_analysis->survey()->partitions.end(),
                        [](const auto& one) { return one.records == 0; })) {
            state->showEmpty(tr("%1 is empty").arg(name), tr("There is nothing to clean yet."));
            m_figures->hide();
            m_stack->showState();
        } else {
            m_stack->showContent();
        }
    } else if (measuring) {
        if (m_stack->showsContent() || m_stack->property("samsaState") != QStringLiteral("measuring"))
            state->showLoading(tr("Reading the keys of %1").arg(name));
        m_stack->showState();
    } else if (m_analysis->state() == CompactionAnalysis::State::Failed) {
        state->showFailed(tr("Could not analyze %1").arg(name), shell::whatFailed(m_analysis->error()),
                          shell::nextStep(m_analysis->error()), m_measure);
        m_stack->showState();
    } else {
        const qint64 bytes = topicBytes();
        state->showEmpty(
            tr("Not analyzed yet"),
            bytes < 0 ? tr("Samsa reads the whole topic once, in the background, to see what would be removed. The "
                           "topic's size is unknown.")
                      : tr("Samsa reads the whole topic (%1) once, in the background, to see what would be removed.")
                            .arg(format::bytes(bytes)),
            m_measure);
        m_stack->showState();
    }
    m_stack->setMinimumHeight(theme::scaled(this, m_stack->showsContent() ? kRowsAtLeast : kStateAtLeast));
    m_stack->setProperty("samsaState", measuring ? QStringLiteral("measuring") : QString());
    setNote(m_editor->model()->rowCount() == 0 ? tr("with Kafka's defaults; the topic's settings are not known")
            : m_editor->pendingEditCount() > 0 ? tr("with the edited settings below; nothing has been changed yet")
                                               : tr("with the current settings"));
    emit statusChanged();
}

/// A low card has one line for the caveats. If its figures wrap too, the caveats become their tooltip.
void CompactionCard::fitCaveats() {
    const bool low = height() < kRoomForLines;
    if (m_figures == nullptr || m_caveats == nullptr)
        return; // The card is still being constructed.
    const bool twoRows = low && m_figures->minimumHeight() > m_figures->layout()->minimumSize().height() * 3 / 2;
    m_caveats->setWordWrap(!low);
    m_caveats->setVisible(m_analysis->survey() != nullptr && !twoRows);
    m_figures->setToolTip(twoRows ? m_caveats->text() : QString());
}

void CompactionCard::resizeEvent(QResizeEvent* event) {
    Card::resizeEvent(event);
    fitCaveats();
}

void CompactionCard::showForecast() {
    const auto& forecast = m_analysis->forecast();
    const auto& now = m_analysis->asItIs();
    m_model->show(forecast, QDateTime::currentMSecsSinceEpoch());
    if (!m_analysis->survey())
        return;
    m_freed.value->setText(bytesText(forecast.removableBytes));
    m_freed.note->setText(
        forecast.eventualBytes - forecast.removableBytes >= 1
            ? tr("of %1; %2 once segments roll").arg(bytesText(forecast.bytes), bytesText(forecast.eventualBytes))
            : tr("of %1").arg(bytesText(forecast.bytes)));
    m_keys.value->setText(format::count(qRound64(forecast.repeatedKeys)));
    m_keys.note->setText(tr("of %1").arg(format::count(qRound64(forecast.keys))));
    m_tombstones.value->setText(format::count(forecast.tombstones));
    m_tombstones.note->setText(forecast.tombstones > 0 ? tr("%1 expired").arg(format::count(forecast.expiredTombstones))
                                                       : QString());
    m_next.title->setText(m_editor->pendingEditCount() > 0 ? tr("Next cleaning without the changes")
                                                           : tr("Next cleaning"));
    m_next.value->setText(m_outdated ? tr("unknown") : models::compaction::whenText(now.when, now.inMs));
    QStringList caveats;
    if (m_outdated)
        caveats << tr("Messages have been removed since this analysis, so it is out of date.");
    caveats
        << (m_analysis->survey()->fromFiles
                ? tr("Segments and the clean part are read from the brokers' files; ")
                : tr("Kafka does not report segment boundaries or how far the cleaner got, so both are estimated; ")) +
               tr("keys and sizes are exact.");
    caveats << tr("Times assume the current write rate.");
    if (forecast.sampled)
        caveats << tr("There are too many keys to hold in memory, so their number is estimated from a sample.");
    if (!m_analysis->survey()->complete())
        caveats << tr("Some messages could not be read: %1.").arg(m_analysis->survey()->problems.value(0));
    caveats << tr("Analyzed %1.").arg(format::age(QDateTime::currentMSecsSinceEpoch() - m_analysis->survey()->takenMs));
    m_caveats->setText(caveats.join(QLatin1Char(' ')));
    fitCaveats();
    m_editor->setConsequences(consequences());
    emit statusChanged();
}

QStringList CompactionCard::consequences() const {
    QStringList sentences;
    if (!m_analysis->survey() || m_editor->pendingEditCount() == 0)
        return sentences;
    const auto& after = m_analysis->forecast();
    QStringList atOnce;
    for (const auto& one : after.partitions)
        if (one.when == When::Now && one.removableBytes >= 1)
            atOnce << QString::number(one.partition);
    if (!atOnce.isEmpty() && atOnce.size() <= 8)
        sentences << tr("Cleaned immediately: partition(s) %1.", nullptr, static_cast<int>(atOnce.size()))
                         .arg(atOnce.join(QStringLiteral(", ")));
    else if (!atOnce.isEmpty())
        sentences << tr("%n partition(s) will be cleaned immediately.", nullptr, static_cast<int>(atOnce.size()));
    // The plan makes the same comparison, but reads only the beginning of a large topic.
    if (m_analysis->survey()->bytesRead > models::compaction::kPlanBytesMax) {
        const auto* model = m_editor->model();
        const auto whole = models::compaction::compareCompaction(
            *m_analysis->survey(), CompactionSettings::of(model->values(false)),
            CompactionSettings::of(model->values(true)), QDateTime::currentMSecsSinceEpoch());
        if (const auto all = whole.losses + whole.consequences; !all.isEmpty())
            sentences << tr("From the analysis of the whole topic: %1").arg(all.join(u' '));
    }
    return sentences;
}

QStringList CompactionCard::status() const {
    QStringList parts;
    if (const auto survey = m_analysis->survey()) {
        qint64 records = 0;
        for (const auto& one : survey->partitions)
            records += one.records;
        parts << tr("%1 message(s) analyzed, %2 read", nullptr, widgets::many(records))
                     .arg(format::count(records), format::bytes(survey->bytesRead));
    }
    return parts;
}

} // namespace ui::topics
