// A topic's settings: the cleanup choices edit the table, and the preview follows them without reading a large topic.
#include "models/changes/change_service.h"
#include "models/masking/cluster_masks.h"
#include "models/session/cluster_session.h"
#include "models/topics/setting_table_model.h"
#include "models/workbench/session_target.h"
#include "tests/support/fake_page_context.h"
#include "tests/support/heard.h"
#include "tests/support/session_filler.h"
#include "tests/support/test_registry.h"
#include "ui/changes/settings_editor.h"
#include "ui/theme/style.h"
#include "ui/topics/topic_settings_page.h"
#include "ui/widgets/label.h"
#include "ui/widgets/table_view.h"

#include <QComboBox>
#include <QDateTime>
#include <QLineEdit>
#include <QRadioButton>
#include <QScrollBar>
#include <QSignalSpy>
#include <QTest>

using namespace models;
using namespace Qt::StringLiterals;
using session::SessionFiller;
using ui::topics::TopicSettingsPage;

namespace {

constexpr int kWaitMs = 20'000;
const QString kTopic = QStringLiteral("customers <b>&");

client::ConfigEntry entry(const char* name, const char* value, client::ConfigSource source) {
    client::ConfigEntry made;
    made.name = QString::fromLatin1(name);
    made.value = QString::fromLatin1(value);
    made.source = source;
    made.isDefault = source == client::ConfigSource::Default;
    return made;
}

compaction::TopicSurvey survey() {
    compaction::TopicSurvey made;
    made.topic = kTopic;
    made.takenMs = QDateTime::currentMSecsSinceEpoch();
    for (int p = 0; p < 3; ++p) {
        compaction::PartitionSurvey one;
        one.partition = p;
        one.takenMs = made.takenMs;
        for (int i = 0; i < 5; ++i) {
            compaction::Slice slice;
            slice.first = i * 10;
            slice.next = slice.first + 10;
            slice.records = 10;
            slice.bytes = 1'000'000;
            slice.oldestMs = slice.newestMs = made.takenMs - (5 - i) * 60'000;
            slice.supersededBytes = i == 0 ? 0 : 500'000;
            slice.supersededRecords = i == 0 ? 0 : 5;
            one.slices.append(slice);
            one.segmentBases.append(slice.first);
            one.records += 10;
            one.bytes += slice.bytes;
        }
        one.end = 50;
        one.cleanAtMost = 10;
        made.partitions.append(one);
    }
    compaction::KeyHistory history{9, {}};
    for (int i = 0; i < 5; ++i) {
        client::Record record;
        record.offset = i * 10;
        record.key = "C-00042";
        record.value = R"({"id":42,"email":"person)" + QByteArray::number(i) + R"(@example.org","points":)" +
                       QByteArray::number(i * 100) + '}';
        history.records.append(record);
    }
    made.examples = {history};
    return made;
}

} // namespace

class TopicSettingsPageTest : public QObject {
    Q_OBJECT
    tests::FakePageContext m_context;
    JobRunner m_jobs;
    std::unique_ptr<session::ClusterSession> m_session;
    std::unique_ptr<changes::ChangeService> m_changes;
    std::unique_ptr<masking::ClusterMasks> m_masks;
    std::unique_ptr<TopicSettingsPage> m_page;
    bool m_isProduction = false;

    void showSize(qint64 bytes, int generation) {
        session::TopicsSnapshot topics;
        session::Topic topic;
        topic.name = kTopic;
        topic.bytes = bytes;
        topic.partitions = {session::Partition{}, session::Partition{}, session::Partition{}};
        topics.topics = {topic};
        topics.rowOfName = {{kTopic, 0}};
        SessionFiller::show(*m_session, {}, topics, {}, generation);
    }
    void show(qint64 bytes, bool settings = true, const QMap<QString, QString>& view = {},
              const char* policy = "compact") {
        session::SessionConfig config;
        config.key = config.name = QStringLiteral("here");
        config.production = m_isProduction;
        config.client.bootstrapServers = QStringLiteral("127.0.0.1:1");
        m_session = std::make_unique<session::ClusterSession>(config);
        SessionFiller::setState(*m_session, session::SessionState::Connected);
        SessionFiller::giveHandle(*m_session);
        const client::ConfigResource resource{client::ResourceKind::Topic, kTopic};
        SessionFiller::holdConfigs(*m_session, resource);
        using Answer = Result<QList<client::ConfigEntry>>;
        SessionFiller::showConfigs(
            *m_session, resource,
            !settings
                ? Answer(fail(ErrorCode::NotAuthorized, kTopic, QStringLiteral("Topic authorization failed."), 29))
                : Answer(QList<client::ConfigEntry>{
                      entry("cleanup.policy", policy, client::ConfigSource::Topic),
                      entry("min.compaction.lag.ms", "86400000", client::ConfigSource::Topic),
                      entry("min.cleanable.dirty.ratio", "0.5", client::ConfigSource::Default),
                      entry("segment.bytes", "1073741824", client::ConfigSource::Default),
                      entry("max.compaction.lag.ms", "9223372036854775807", client::ConfigSource::Default),
                      entry("retention.ms", "604800000", client::ConfigSource::Default),
                      entry("other", "1", client::ConfigSource::Default)}),
            1);
        showSize(bytes, 1);
        m_changes = std::make_unique<changes::ChangeService>(models::workbench::targetOf(m_session.get()), nullptr);
        m_page = std::make_unique<TopicSettingsPage>(m_context, m_session.get(), m_changes.get(),
                                                     ui::topics::CleanupTools{&m_jobs, m_masks.get()});
        m_page->resize(1200, 800);
        m_page->open({QStringLiteral("here"), QStringLiteral("topic-settings"), kTopic, view});
        m_page->show();
    }
    [[nodiscard]] QString said() const {
        QStringList texts;
        for (auto* label : m_page->findChildren<ui::widgets::PlainLabel*>())
            if (label->isVisible())
                texts << label->text();
        return texts.join(u'\n');
    }
    void take() {
        QSignalSpy told(m_page->analysis(), &compaction::CompactionAnalysis::forecastChanged);
        m_page->analysis()->take(survey());
        QVERIFY(tests::heard(told, kWaitMs));
    }

    template <class Widget>
    [[nodiscard]] Widget* enabled(const QString& name) const {
        for (auto* each : m_page->findChildren<Widget*>())
            if (each->isEnabled() && (each->accessibleName() == name || each->property("text") == name))
                return each;
        qFatal("there is no %s", qPrintable(name));
    }
    [[nodiscard]] ui::changes::SettingsEditor* editor() const {
        return m_page->findChild<ui::changes::SettingsEditor*>();
    }
    [[nodiscard]] QString edits() const {
        QStringList texts;
        for (const auto& edit : editor()->model()->pendingEdits())
            texts.append(edit.name + u'=' + edit.value);
        return texts.join(u' ');
    }
    [[nodiscard]] bool hasRead() const {
        return m_page->analysis()->state() != compaction::CompactionAnalysis::State::Idle;
    }
    [[nodiscard]] QString example() const {
        const auto* table = enabled<ui::widgets::TableView>(u"Values of one key"_s);
        return table->isVisible() ? table->textOf(ui::widgets::TableView::Format::Csv, false).remove(u'\r') : QString();
    }

private slots:
    void initTestCase() { ui::theme::install(ui::theme::make(ui::theme::Scheme::Light)); }
    void cleanup() {
        m_page.reset();
        m_masks.reset();
        m_isProduction = false;
        m_changes.reset();
        m_session.reset();
    }

    void aLargeTopicIsReadWhenAskedTo() {
        show(300'000'000'000);
        QVERIFY(!hasRead());
        QVERIFY2(said().contains(u"can read up to 32 MB"), qPrintable(said()));
        m_context.registry.find(u"compaction.measure"_s)->trigger();
        QCOMPARE(m_page->analysis()->state(), compaction::CompactionAnalysis::State::Measuring);
        QTRY_COMPARE_WITH_TIMEOUT(m_page->analysis()->state(), compaction::CompactionAnalysis::State::Failed, kWaitMs);
        QVERIFY2(said().contains(u"Could not"), qPrintable(said()));
    }

    void aLinkToCompactionReadsASample() {
        show(300'000'000'000, true, {{u"compaction"_s, u"1"_s}}, "delete");
        QVERIFY(hasRead());
    }

    void settingsThatAreUnknownOfferNoChoice() {
        show(1'000'000, false);
        QVERIFY2(!said().contains(u"Cleanup") && !said().contains(u"Compaction is"), qPrintable(said()));
        QVERIFY(!hasRead());
    }

    void settingsThatWereSetComeFirst() {
        show(300'000'000'000);
        const auto* rows = editor()->table()->model();
        QStringList names;
        for (int row = 0; row < rows->rowCount(); ++row)
            names.append(rows->index(row, 0).data().toString());
        QCOMPARE(names.join(u' '), u"cleanup.policy min.compaction.lag.ms max.compaction.lag.ms "
                                   "min.cleanable.dirty.ratio retention.ms segment.bytes other"_s);
    }

    void aLongExplanationTakesMoreLines() {
        show(300'000'000'000);
        const auto* table = editor()->table();
        QTRY_VERIFY(table->rowHeight(0) > table->rowHeight(table->model()->rowCount() - 1));
    }

    void productionIsNotReadUntilCompactionIsChosen() {
        m_isProduction = true;
        show(1'000'000, true, {}, "delete");
        QVERIFY(!hasRead());
        QVERIFY2(said().contains(u"Messages are deleted after 7 days"), qPrintable(said()));
        enabled<QRadioButton>(u"Keep the latest for each key"_s)->click();
        QVERIFY(hasRead());
        QVERIFY2(said().contains(u"Compaction is off until you apply this"), qPrintable(said()));
    }

    void theButtonsAppearWithTheFirstEdit() {
        show(300'000'000'000);
        const auto offersDiscard = [this] {
            return std::ranges::any_of(m_page->findChildren<QAbstractButton*>(), [](const QAbstractButton* button) {
                return button->isVisible() && button->text() == u"Discard";
            });
        };
        QVERIFY(!offersDiscard());
        QVERIFY(editor()->model()->stageEdit(u"other"_s, u"2"_s));
        QVERIFY(offersDiscard());
    }

    void theChoicesWriteTheSettings() {
        show(300'000'000'000, true, {}, "delete");
        const auto* review = m_context.registry.find(u"compaction.apply"_s);
        enabled<QComboBox>(u"Delete after"_s)->setEditText(u"3"_s);
        QVERIFY2(said().contains(u"Delete after: Add a unit") && edits().isEmpty(), qPrintable(said()));
        QVERIFY(!review->isEnabled());
        QTest::keyClicks(enabled<QComboBox>(u"Delete after"_s)->lineEdit(), u" d"_s);
        QCOMPARE(edits(), u"retention.ms=259200000"_s);
        QCOMPARE(enabled<QComboBox>(u"Delete after"_s)->currentText(), u"3 d"_s);
        const auto* deleteAfter = enabled<QComboBox>(u"Delete after"_s);
        QVERIFY(deleteAfter->isVisible());
        enabled<QRadioButton>(u"Keep the latest for each key"_s)->click();
        QVERIFY(!deleteAfter->isVisible() && enabled<QComboBox>(u"Compact within"_s)->isVisible());
        QCOMPARE(edits(), u"cleanup.policy=compact max.compaction.lag.ms=86400000"_s);
        QCOMPARE(review->text(), u"Review 2 change(s)…"_s);
        QCOMPARE(enabled<QComboBox>(u"Compact within"_s)->currentText(), u"1 day"_s);
        enabled<QRadioButton>(u"Delete old messages"_s)->click();
        QCOMPARE(edits(), QString());

        editor()->model()->stageEdit(u"cleanup.policy"_s, u"delete,compact"_s);
        QVERIFY(enabled<QRadioButton>(u"Both"_s)->isChecked());
        m_context.registry.find(u"compaction.discard"_s)->trigger();
        QVERIFY(enabled<QRadioButton>(u"Delete old messages"_s)->isChecked());
    }

    void settingsThatKafkaRefusesCannotBeReviewed() {
        show(300'000'000'000);
        take();
        QVERIFY2(said().contains(u"at least 1 day (min.compaction.lag.ms)") && said().contains(u"at the earliest"),
                 qPrintable(said()));
        enabled<QComboBox>(u"Compact within"_s)->setEditText(u"1 h"_s);
        QVERIFY2(said().contains(u"must not exceed max.compaction.lag.ms (1 h)"), qPrintable(said()));
        QVERIFY(!m_context.registry.find(u"compaction.apply"_s)->isEnabled());
    }

    void thePreviewFollowsTheChoiceWithOneKey() {
        show(300'000'000'000, true, {}, "delete");
        take();
        QVERIFY2(said().contains(u"Turning it on would remove about 60 of 150 messages"), qPrintable(said()));
        QCOMPARE(example(), QString());
        enabled<QRadioButton>(u"Keep the latest for each key"_s)->click();
        QTRY_VERIFY2_WITH_TIMEOUT(said().contains(u"150 messages become 90") && said().contains(u"C-00042"),
                                  qPrintable(said()), kWaitMs);
        QCOMPARE(example().trimmed(), u"Offset,Time,email,points,Result\n0,,person0@example.org,0,removed\n"
                                      "10,,person1@example.org,100,removed\n,,4 more,,removed\n"
                                      "20,,person2@example.org,200,removed\n30,,person3@example.org,300,removed\n"
                                      "40,,person4@example.org,400,stays"_s);
    }

    void aSmallWindowCutsNoText() {
        show(300'000'000'000);
        m_page->resize(856, 596); // This is what a window of 1024 by 700 leaves for a page.
        take();
        QTRY_VERIFY_WITH_TIMEOUT(said().contains(u"C-00042"), kWaitMs);
        const auto cutTexts = [this] {
            QStringList texts;
            for (const auto* card : m_page->findChildren<QWidget*>())
                if (card->accessibleName() == u"Cleanup")
                    for (const auto* label : card->findChildren<ui::widgets::PlainLabel*>())
                        if (label->isVisible() && !label->wordWrap() && label->shownIn(label->width()) != label->text())
                            texts.append(label->text());
            return texts;
        };
        QTRY_COMPARE(cutTexts(), QStringList());
        QTRY_COMPARE(enabled<ui::widgets::TableView>(u"Values of one key"_s)->horizontalScrollBar()->maximum(), 0);
    }

    void theExampleIsMasked() {
        masking::Masks rules{{{u"*"_s, u"value.email"_s}, {u"*"_s, u"key"_s}}, QByteArray(32, 'k')};
        m_masks = std::make_unique<masking::ClusterMasks>(
            u"here"_s, u"here"_s, [rules] { return masking::Masks(rules); }, nullptr);
        show(300'000'000'000);
        take();
        QTRY_VERIFY2_WITH_TIMEOUT(example().contains(u"@example.com,400,stays"), qPrintable(example()), kWaitMs);
        QVERIFY2(!example().contains(u"person") && !said().contains(u"C-00042"), qPrintable(example() + said()));
    }

    void aHiddenPageReadsNothingUntilItIsShown() {
        show(-1);
        m_page->hide();
        showSize(1'000'000, 2);
        QCOMPARE(m_page->analysis()->state(), compaction::CompactionAnalysis::State::Idle);
        m_page->show();
        QVERIFY(m_page->analysis()->state() != compaction::CompactionAnalysis::State::Idle);
    }

    void anAnalysisIsOutOfDateOnceTheTopicShrinks() {
        show(300'000'000'000);
        take();
        showSize(310'000'000'000, 2);
        QVERIFY2(!said().contains(u"out of date"), qPrintable(said()));
        showSize(30'000'000'000, 3);
        QTRY_VERIFY2_WITH_TIMEOUT(said().contains(u"out of date"), qPrintable(said()), kWaitMs);
    }

    void anotherTopicForgetsTheOneBefore() {
        show(300'000'000'000);
        take();
        m_page->open({QStringLiteral("here"), QStringLiteral("topic-settings"), QStringLiteral("other"), {}});
        QVERIFY(m_page->analysis()->survey() == nullptr);
        QVERIFY2(said().contains(QStringLiteral("There is no topic other")), qPrintable(said()));
    }
};

SAMSA_TEST(TopicSettingsPageTest)
#include "topic_settings_page_test.moc"
