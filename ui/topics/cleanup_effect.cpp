#include "ui/topics/cleanup_effect.h"

#include "models/compaction/survey_estimator.h"
#include "models/lab/lab_action.h"
#include "models/masking/cluster_masks.h"
#include "models/messages/topic_decoding.h"
#include "models/session/cluster_session.h"
#include "models/topics/setting_table_model.h"
#include "ui/changes/change_flow.h"
#include "ui/shell/error_text.h"
#include "ui/topics/key_example.h"
#include "ui/widgets/button.h"
#include "ui/widgets/doubt.h"
#include "ui/widgets/many.h"
#include "ui/widgets/table_delegate.h"
#include "ui/widgets/table_view.h"

#include <QBoxLayout>
#include <QDateTime>
#include <QJsonDocument>
#include <QPainter>

namespace ui::topics {

using namespace Qt::StringLiterals;
using models::compaction::CompactionAnalysis;
using models::compaction::kPlanBytesMax;
using models::topics::CleanupSettings;
namespace format = models::format;

/// The bytes that stay, out of all.
class CleanupEffect::Bar : public QWidget {
public:
    explicit Bar(QWidget* parent)
        : QWidget(parent)
        , m_kept(new widgets::PlainLabel({}, this, theme::Face::SmallMedium, theme::Ink::Accent))
        , m_freed(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary)) {
        auto* row = new QHBoxLayout(this);
        row->setContentsMargins(0, kHeight + 6, 0, 0);
        row->addWidget(m_kept);
        row->addStretch(1);
        row->addWidget(m_freed);
    }
    void set(qint64 kept, qint64 freed) {
        m_share = freed > 0 ? static_cast<double>(kept) / static_cast<double>(kept + freed) : 1;
        m_kept->setText(CleanupEffect::tr("%1 kept").arg(format::bytes(kept)));
        m_freed->setText(CleanupEffect::tr("%1 freed").arg(format::bytes(freed)));
        setVisible(freed > 0);
        update();
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        widgets::drawStack(&painter, QRectF(0, 2, width(), kHeight),
                           {{m_share, theme::Tone::Accent}, {1 - m_share, theme::Tone::Neutral}}, theme::of(this),
                           isRightToLeft());
    }

private:
    static constexpr int kHeight = 10;
    widgets::PlainLabel* m_kept;
    widgets::PlainLabel* m_freed;
    double m_share = 1;
};

CleanupEffect::CleanupEffect(shell::PageContext& context, models::session::ClusterSession* session, CleanupTools tools,
                             const models::topics::SettingTableModel* settings, QWidget* page)
    : QWidget(page)
    , m_context(context)
    , m_session(session)
    , m_tools(std::move(tools))
    , m_settings(settings)
    , m_analysis(new CompactionAnalysis(m_tools.jobs, this)) {
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins(theme::kPad, 14, theme::kPad, theme::kGap);
    column->setSpacing(6);
    const auto addText = [this, column](theme::Face face, theme::Ink ink) {
        auto* label = new widgets::PlainLabel({}, this, face, ink);
        label->setWordWrap(true);
        column->addWidget(label);
        return label;
    };
    m_headline = new widgets::DoubtedLabel(this, theme::Face::Figure);
    m_earliest = new widgets::DoubtedLabel(this, theme::Face::Medium);
    for (auto* label : {m_headline, m_earliest}) {
        label->setWordWrap(true);
        column->addWidget(label);
    }
    m_sentences = addText(theme::Face::Text, theme::Ink::Secondary);
    column->addWidget(m_bar = new Bar(this));
    column->addWidget(m_example = makeExample());
    m_keys = addText(theme::Face::Small, theme::Ink::Secondary);
    m_reading = addText(theme::Face::Small, theme::Ink::Secondary);
    makeActions(page);
    auto* buttons = new QHBoxLayout;
    for (auto* action : {m_read, m_stop, m_compactNow})
        if (action != nullptr)
            buttons->addWidget(m_buttons[action] =
                                   (new widgets::Button(action, theme::ButtonKind::Normal, this))->small());
    buttons->addStretch(1);
    column->addLayout(buttons);
    column->addStretch(1);

    connect(m_analysis, &CompactionAnalysis::stateChanged, this, &CleanupEffect::showReading);
    connect(m_analysis, &CompactionAnalysis::progressed, this, &CleanupEffect::showReading);
    connect(m_analysis, &CompactionAnalysis::forecastChanged, this, &CleanupEffect::showPreview);
    if (m_tools.masks != nullptr)
        connect(m_tools.masks, &models::masking::ClusterMasks::changed, this, &CleanupEffect::showPreview);
}

void CleanupEffect::makeActions(QWidget* page) {
    const auto add = [this, page](shell::ActionSpec spec) {
        spec.context = u"topic-settings"_s;
        return m_context.actions().add(std::move(spec), page);
    };
    m_read = add({.id = u"compaction.measure"_s,
                  .text = tr("Read a sample"),
                  .explanation = tr("Read the topic to show what cleanup removes. Nothing is changed."),
                  .run = [this] {
                      const auto survey = m_analysis->survey();
                      read(survey && !survey->complete() ? 0 : kPlanBytesMax);
                  }});
    m_stop = add({.id = u"compaction.stop"_s,
                  .text = tr("Stop reading"),
                  .explanation = tr("Stop reading the topic for the preview"),
                  .run = [this] { m_analysis->stop(); }});
    if (m_tools.labChanges == nullptr)
        return;
    auto* flow = new changes::ChangeFlow(m_tools.labChanges, m_context, page);
    m_compactNow = add({.id = u"compaction.now"_s,
                        .text = tr("Compact now"),
                        .safety = shell::Safety::Changes,
                        .explanation = tr("Roll the topic's segments and compact them without waiting"),
                        .run = [this, flow] {
                            using models::lab::LabAction;
                            flow->start(LabAction{LabAction::Kind::Compact, m_tools.localName, {m_place.name}}, false);
                        }});
}

/// The example is decoded as the Messages sub-tab was told to decode this topic.
KeyExample* CleanupEffect::makeExample() {
    const auto decoders = [this] {
        const shell::Location messages{m_place.cluster, u"messages"_s, {}, {}};
        auto config = m_session->config().client;
        if (const QString url = m_context.state(messages, u"registry"_s).toString();
            m_session->config().local && !url.isEmpty())
            config.set(u"schema.registry.url"_s, url);
        models::messages::TopicDecoding decoding;
        decoding.open(
            config, m_place.name,
            QJsonDocument::fromJson(m_context.state(messages, u"decoding/"_s + m_place.name).toByteArray()).object());
        return models::messages::Decoders{decoding.decoder(true), decoding.decoder(false)};
    };
    return new KeyExample(decoders, this);
}

void CleanupEffect::setTopic(const shell::Location& place) {
    m_place = place;
    m_wasStarted = m_outdated = false;
    m_lastBytes = topicBytes();
    m_analysis->clear();
}

qint64 CleanupEffect::topicBytes() const {
    const auto topics = m_session->topics();
    const auto* topic = topics ? topics->find(m_place.name) : nullptr;
    return topic == nullptr ? -1 : topic->bytes;
}

void CleanupEffect::follow(bool wasAskedFor) {
    constexpr qint64 kReadAgainMs = 5000;
    const auto inForce = CleanupSettings::of(m_settings->values(false));
    const auto wanted = CleanupSettings::of(m_settings->values(true));
    const qint64 bytes = topicBytes(); // Sizes arrive a moment after the names.
    const bool isSmall = bytes >= 0 && bytes <= kPlanBytesMax;
    const auto survey = m_analysis->survey();
    if (survey && bytes >= 0) {
        m_outdated = m_outdated || bytes < m_lastBytes;
        m_lastBytes = bytes;
    }
    const bool isDue = survey ? m_outdated && isSmall && m_analysis->state() == CompactionAnalysis::State::Ready &&
                                    QDateTime::currentMSecsSinceEpoch() - survey->takenMs >= kReadAgainMs
                              : !m_wasStarted && (wasAskedFor || wanted != inForce ||
                                                  (isSmall && (inForce.compact || !m_session->config().production)));
    if (isVisible() && isDue)
        read(kPlanBytesMax);
    m_analysis->ask(inForce, wanted);
    showReading();
}

/// Zero reads the whole topic.
void CleanupEffect::read(qint64 bytesMax) {
    if (m_place.name.isEmpty() || m_session->handle() == nullptr)
        return;
    m_wasStarted = true;
    m_lastBytes = topicBytes();
    models::compaction::SurveyOptions options;
    options.bytesMax = bytesMax;
    options.keepsExamples = true;
    const auto topics = m_session->topics();
    if (const auto* topic = topics ? topics->find(m_place.name) : nullptr)
        for (const auto& partition : topic->partitions)
            options.local.leaders.insert(partition.id, partition.leader);
    m_analysis->measure(m_session->config().client, m_place.name, options, m_session->key());
}

void CleanupEffect::showPreview() {
    const auto& preview = m_analysis->preview();
    const auto survey = m_analysis->survey();
    const auto wanted = CleanupSettings::of(m_settings->values(true));
    // The form beside it already states the rule of retention, so its effect comes first.
    const bool leadsWithTime = !wanted.compact && !preview.earliest.isEmpty();
    if (leadsWithTime)
        m_headline->set(preview.earliest, (preview.doubts + QStringList{preview.earliestDoubt}).join(u' ').trimmed());
    else
        m_headline->set(preview.headline, preview.doubts.join(u' '));
    m_earliest->set(preview.earliest, preview.earliestDoubt);
    m_earliest->setVisible(!preview.earliest.isEmpty() && !leadsWithTime);
    m_sentences->setText(preview.sentences.join(u' '));
    m_sentences->setVisible(!preview.sentences.isEmpty());
    m_bar->set(preview.keptBytes, preview.freedBytes);
    m_keys->setText(preview.keys);
    m_keys->setInk(preview.hasKeyless ? theme::Ink::Warn : theme::Ink::Secondary);
    m_keys->setFace(preview.hasKeyless ? theme::Face::Medium : theme::Face::Small);
    m_keys->setVisible(!preview.keys.isEmpty());
    m_example->setSource({wanted.compact ? survey : nullptr,
                          m_tools.masks != nullptr ? m_tools.masks->current() : models::masking::Masks(),
                          survey && survey->complete() && !survey->hasTransactions && !wanted.deleteOld});
    showReading();
}

void CleanupEffect::showReading() {
    const auto survey = m_analysis->survey();
    if (std::exchange(m_shownSurvey, survey) != survey)
        m_outdated = false;
    const bool isReading = m_analysis->state() == CompactionAnalysis::State::Measuring;
    const bool hasFailed = m_analysis->state() == CompactionAnalysis::State::Failed;
    const bool isPartial = survey && !survey->complete();
    QStringList sentences;
    if (m_outdated)
        sentences.prepend(tr("Messages have been removed since the topic was read, so this is out of date."));
    if (isReading)
        sentences.prepend(m_analysis->progressText().isEmpty()
                              ? tr("Reading the topic…")
                              : tr("Reading the topic: %1 so far.").arg(m_analysis->progressText()));
    else if (hasFailed)
        sentences.prepend(tr("Could not read the topic. %1").arg(shell::whatFailed(m_analysis->error())));
    else if (!survey)
        sentences.prepend(
            tr("Samsa can read up to %1 of the topic to show what cleanup removes.").arg(format::bytes(kPlanBytesMax)));
    m_reading->setText(sentences.join(u' '));
    m_reading->setInk(hasFailed ? theme::Ink::Bad : theme::Ink::Secondary);
    m_reading->setVisible(!sentences.isEmpty());

    const QString offline = m_session->handle() == nullptr ? tr("The cluster is not connected") : QString();
    const qint64 bytes = topicBytes();
    m_read->setText(isPartial ? (bytes < 0 ? tr("Read all of it") : tr("Read all %1").arg(format::bytes(bytes)))
                    : survey  ? tr("Read again")
                              : tr("Read a sample"));
    m_read->setRefusal(isReading ? tr("The topic is being read") : offline);
    m_stop->setRefusal(isReading ? QString() : tr("The topic is not being read"));
    m_buttons[m_read]->setVisible(!isReading && (!survey || isPartial || hasFailed || m_outdated));
    m_buttons[m_stop]->setVisible(isReading);
    if (m_compactNow != nullptr) {
        const bool compacts = CleanupSettings::of(m_settings->values(false)).compact;
        m_compactNow->setRefusal(!compacts ? tr("Compaction is off")
                                 : !m_settings->pendingEdits().isEmpty()
                                     ? tr("Apply or discard the edited settings first")
                                     : offline);
        m_buttons[m_compactNow]->setVisible(compacts);
    }
    emit statusChanged();
}

QStringList CleanupEffect::status() const {
    const auto survey = m_analysis->survey();
    if (!survey)
        return {};
    return {tr("%Ln message(s) read for the preview at %1", nullptr, widgets::many(survey->records()))
                .arg(format::clock(survey->takenMs, false)),
            format::bytes(survey->bytesRead)};
}

} // namespace ui::topics
