// A seeded walk through tabs, topics, clusters and restarts. After each step the screen must agree with a model
// (tab_walk_model.h), and whatever is sent, copied or exported is read back and must be what the screen showed.
//
// SAMSA_SEEDS=50 walks that many seeds, and SAMSA_SEED=17 only that one. A failure lists its steps.
#include "models/masking/mask_changes.h"
#include "tests/app/tab_walk_model.h"
#include "tests/app/workspace_rig.h"
#include "tests/support/test_registry.h"

#include <QCheckBox>
#include <QClipboard>
#include <QFileDialog>
#include <QPlainTextEdit>
#include <QRandomGenerator>

namespace tests {

class TabWalk {
public:
    TabWalk(WorkspaceRig& rig, quint32 seed, QMap<QString, int>& taken)
        : m_rig(rig)
        , m_random(seed)
        , m_taken(taken) {}

    void walk(int steps) {
        setUp();
        try {
            for (int i = 0; i < steps; ++i) {
                step();
                check();
            }
            for (const auto& topic : m_world.messages.keys())
                expectArrived(topic, {});
        } catch (const Stuck& stuck) {
            for (const auto& line : std::as_const(m_trace))
                qInfo().noquote() << line;
            throw Stuck{u"After \"%1\": %2"_s.arg(m_trace.last(), stuck.what)};
        }
    }

private:
    using Topic = ExpectedWorld::Topic;
    struct Step {
        const char* name;
        int weight; ///< 0 if it is not possible now.
        void (TabWalk::*take)();
    };
    static constexpr int kTabsMax = 7, kMessages = 9;
    const QStringList m_topics{u"orders"_s, u"payments"_s}, m_targets{u"inbox"_s, u"archive"_s};
    const QStringList m_colors{u"amber"_s, u"teal"_s, u"violet"_s};

    void setUp() {
        m_clusters = {m_rig.startCluster(u"east"_s), m_rig.startCluster(u"west"_s)};
        m_rig.openWindow();
        for (const auto& cluster : std::as_const(m_clusters)) {
            for (const auto& topic : m_topics + m_targets) {
                Values values;
                QByteArray lines;
                for (int i = 0; i < kMessages && m_topics.contains(topic); ++i) {
                    values.append(newValue(m_colors[i % 3]));
                    lines += QByteArray::number(i) + '\t' + compactJson(values.last()) + '\n';
                }
                m_rig.createTopic(cluster, topic, 2, lines);
                expectArrived({cluster, topic}, values);
            }
        }
        m_rig.main().go({m_clusters[0], u"messages"_s, m_topics[0], {}});
        adopt({m_clusters[0], u"messages"_s, m_topics[0]});
        check();
    }

    void step() {
        const ExpectedTab& now = tab();
        const bool hasRoom = m_tabs.size() < kTabsMax;
        const bool reads = now.kind == u"messages", writes = now.kind == u"send", copies = now.kind == u"copy";
        const bool hasRows = reads && now.hasRun, hasSelection = hasRows && now.selected;
        const bool canEdit = copies && !now.isBlocked;
        QList<Step> steps{
            {"open a tab", hasRoom ? 2 : 0, &TabWalk::openTab},
            {"switch tabs", m_tabs.size() > 1 ? 6 : 0, &TabWalk::switchTab},
            {"close the tab",
             m_tabs.size() < 3           ? 0
             : now.isBlocked || !hasRoom ? 12
                                         : 2,
             &TabWalk::closeTab},
            {"switch a masking rule", 3, &TabWalk::switchRule},
            {"restart", 2, &TabWalk::restart},
            {"visit another sub-tab", copies ? 0 : 2, &TabWalk::visitSubTab},
            {"read another topic", reads ? 2 : 0, &TabWalk::readOtherTopic},
            {"search", reads ? 5 : 0, &TabWalk::search},
            {"select", hasRows ? 7 : 0, &TabWalk::select},
            {"export", hasRows ? 4 : 0, &TabWalk::exportRows},
            {"copy to the clipboard", hasSelection ? 3 : 0, &TabWalk::copyToClipboard},
            {"edit as a draft", hasSelection && hasRoom ? 4 : 0, &TabWalk::editAsDraft},
            {"begin a replay", hasSelection && hasRoom ? 6 : 0, &TabWalk::beginReplay},
            {"begin a copy", hasRows && hasRoom ? 3 : 0, &TabWalk::beginCopy},
            {"write a draft", writes ? 7 : 0, &TabWalk::writeDraft},
            {"write to another topic", writes ? 4 : 0, &TabWalk::writeToOtherTopic},
            {"send", writes && now.drafts.contains(now.topic) ? 8 : 0, &TabWalk::send},
            {"choose the target", canEdit ? (m_targets.contains(now.topic) ? 1 : 20) : 0, &TabWalk::chooseTarget},
            {"edit the copy", canEdit ? 5 : 0, &TabWalk::editCopy},
            {"mask the copy", canEdit && !now.hidesName ? 2 : 0, &TabWalk::maskCopy},
            {"copy from another topic", copies ? 2 : 0, &TabWalk::copyOtherTopic},
            {"apply the copy", canEdit && m_targets.contains(now.topic) ? 9 : 0, &TabWalk::applyCopy}};
        int total = 0;
        for (auto& each : steps) {
            if (m_taken[QLatin1String(each.name)] < 2) // Steps that need others first would be too rare.
                each.weight *= 4;
            total += each.weight;
        }
        int left = m_random.bounded(total);
        const auto chosen =
            std::ranges::find_if(steps, [&left](const Step& each) { return (left -= each.weight) < 0; });
        m_trace.append(u"%1 (at %2)"_s.arg(QLatin1String(chosen->name), m_rig.main().place().toText()));
        ++m_taken[QLatin1String(chosen->name)];
        (this->*chosen->take)();
    }

    // The window

    void openTab() {
        const ExpectedTab opened{any(m_clusters), any({u"messages"_s, u"send"_s}), any(m_topics)};
        m_rig.main().goInNewTab({opened.cluster, opened.kind, opened.topic, {}});
        adopt(opened);
    }
    void switchTab() {
        auto others = m_rig.main().tabs();
        others.removeOne(m_rig.main().currentTab());
        m_rig.main().showTab(others[m_random.bounded(others.size())]);
    }
    void closeTab() {
        const auto* closed = m_rig.main().currentTab();
        m_rig.trigger(u"tab.close"_s);
        if (m_rig.desk().dialog() != nullptr)
            press(u"Close tab"_s);
        m_tabs.remove(closed);
    }
    void switchRule() {
        const bool isShown = m_topics.contains(tab().topic) && m_random.bounded(2) == 0;
        const Topic topic = isShown ? here() : Topic{any(m_clusters), any(m_topics)};
        const QList<models::masking::Rule> rules{{topic.second, u"value.email"_s, models::masking::Method::Hide}};
        if (m_world.masked.remove(topic)) {
            m_rig.apply(topic.first, models::masking::RemoveMasks{rules});
        } else {
            m_rig.apply(topic.first, models::masking::AddMasks{rules});
            m_world.masked.insert(topic);
            m_world.passMasksOn(topic);
            for (auto& each : m_tabs)
                for (auto& draft : each.drafts)
                    draft.wasMaskedLater = draft.wasMaskedLater || each.cluster == topic.first;
        }
        UNTIL(m_rig.services().masks(topic.first)->current().appliesTo(topic.second) == m_world.masked.contains(topic));
        for (auto& each : m_tabs)
            if (each.kind == u"messages" && Topic(each.cluster, each.topic) == topic)
                each.selected.reset();
    }
    void restart() {
        QList<ExpectedTab> kept;
        for (const auto* each : m_rig.main().tabs())
            kept.append(m_tabs[each]);
        const qsizetype current = m_rig.main().tabs().indexOf(m_rig.main().currentTab());
        m_rig.restart();
        const auto tabs = m_rig.main().tabs();
        REQUIRE(tabs.size() == kept.size() && tabs.indexOf(m_rig.main().currentTab()) == current);
        m_tabs.clear();
        for (qsizetype i = 0; i < kept.size(); ++i) {
            ExpectedTab& each = m_tabs[tabs[i]] = kept[i];
            const bool isSensitive = m_world.hasRules(each.cluster) || m_world.hasRules(each.source) || each.hidesName;
            each.drafts.removeIf([&](const auto& draft) { return isSensitive || draft.value().holdsOriginals; });
            each.isBlocked =
                each.kind == u"copy" && (each.isBlocked || each.selected || (isSensitive && !each.query.isEmpty()));
            each.mayLoseEdit = each.wasRestored = true;
            if (isSensitive)
                each.query.clear();
            each.hasRun = each.query.isEmpty();
            each.selected.reset();
        }
    }
    void visitSubTab() {
        m_rig.trigger(u"tab.previousPage"_s);
        REQUIRE(m_rig.main().place().kind != tab().kind);
        QCoreApplication::processEvents();
        m_rig.trigger(u"tab.nextPage"_s);
    }

    // Messages

    void readOtherTopic() {
        tab() = {tab().cluster, tab().kind, otherThan(tab().topic)};
        m_rig.main().go({tab().cluster, tab().kind, tab().topic, {}});
        noteReading();
    }
    void search() {
        const QString before = tab().query;
        tab().query = before.isEmpty() || m_random.bounded(3) > 0 ? any(m_colors) : QString();
        m_rig.type(u"Search for"_s, tab().query);
        QTest::keyClick(m_rig.find<QLineEdit>(u"Search for"_s), Qt::Key_Return);
        if (tab().query.isEmpty())
            m_rig.trigger(u"messages.again"_s); // The topic's list is as it was left.
        noteReading();
    }
    void noteReading() {
        tab().hasRun = true;
        tab().selected.reset();
        tab().rowsMin = m_world.matches(here(), tab().query).size();
    }
    void select() {
        auto* list = m_rig.list();
        const int count = 1 + m_random.bounded(3),
                  first = m_random.bounded(static_cast<int>(tab().rowsMin) - count + 1);
        list->chooseRow(first);
        for (int i = 1; i < count; ++i)
            QTest::keyClick(list, Qt::Key_Down, Qt::ShiftModifier);
        tab().selected = listed().mid(first, count);
        std::ranges::sort(*tab().selected);
    }
    void exportRows() {
        const auto positions = tab().selected && tab().selected->size() > 1 ? *tab().selected : listed();
        const QString path = m_rig.path(u"export-%1.ndjson"_s.arg(m_trace.size()));
        m_rig.trigger(u"messages.export"_s);
        m_rig.choose(u"Format"_s, u"JSON lines, as printed"_s);
        QTimer::singleShot(0, &m_rig.main(), [&path] {
            auto* dialog = qobject_cast<QFileDialog*>(QApplication::activeModalWidget());
            dialog->findChild<QLineEdit*>(u"fileNameEdit"_s)->setText(path);
            static_cast<QDialog*>(dialog)->accept();
        });
        press(u"Export…"_s);
        QFile file(path);
        UNTIL(file.open(QIODevice::ReadOnly));
        Values exported, expected;
        while (!file.atEnd())
            exported.append(
                QJsonDocument::fromJson(QJsonDocument::fromJson(file.readLine())[u"value"].toString().toUtf8())
                    .object());
        for (const auto& position : positions)
            expected.append(m_world.shown(here(), position));
        expectSame(exported, expected);
    }
    void copyToClipboard() {
        QGuiApplication::clipboard()->clear();
        m_rig.trigger(u"messages.copy"_s);
        UNTIL(!QGuiApplication::clipboard()->text().isEmpty());
        expectSame({QJsonDocument::fromJson(QGuiApplication::clipboard()->text().toUtf8())[u"value"].toObject()},
                   {m_world.shown(here(), inspected())});
    }
    void editAsDraft() {
        ExpectedTab opened{tab().cluster, u"send"_s, tab().topic};
        const bool isMasked = m_world.masked.contains(here());
        opened.drafts[opened.topic] = {m_world.messages[here()][inspected()], isMasked};
        m_rig.trigger(u"messages.edit"_s);
        adopt(opened);
        if (isMasked)
            press(u"Show originals"_s);
    }
    void beginReplay() {
        ExpectedTab opened{.cluster = tab().cluster,
                           .kind = u"copy"_s,
                           .topic = {},
                           .source = tab().cluster,
                           .sourceTopic = tab().topic};
        opened.selected = !tab().query.isEmpty() && tab().selected->size() == 1 ? listed() : *tab().selected;
        m_rig.trigger(u"messages.replay"_s);
        // The walk keeps its sources as they are, so it drops the target that the form proposes.
        auto* target = m_rig.find<QLineEdit>(u"To topic"_s);
        REQUIRE(target->text() == opened.sourceTopic);
        target->clear();
        adopt(opened);
    }
    void beginCopy() {
        ExpectedTab opened{.cluster = m_clusters[1 - m_clusters.indexOf(tab().cluster)],
                           .kind = u"copy"_s,
                           .topic = tab().topic,
                           .source = tab().cluster,
                           .sourceTopic = tab().topic};
        if (tab().selected && tab().selected->size() > 1)
            opened.selected = tab().selected;
        else
            opened.query = tab().query;
        m_rig.trigger(u"messages.copyToCluster"_s);
        UNTIL(m_rig.main().place().cluster == opened.cluster);
        adopt(opened);
    }

    // Compose

    void writeDraft() {
        ExpectedDraft& draft = tab().drafts[tab().topic];
        draft.value = newValue(any(m_colors));
        auto* editor = m_rig.find<QPlainTextEdit>(u"Value"_s);
        editor->selectAll();
        editor->insertPlainText(QString::fromUtf8(compactJson(draft.value)));
    }
    void writeToOtherTopic() {
        tab().topic = otherThan(tab().topic);
        m_rig.choose(u"Topic"_s, tab().topic);
    }
    void send() {
        const qint64 before = newestAuditEntry().id;
        m_rig.trigger(u"send.message"_s);
        waitForChange(before);
        expectArrived(here(), {tab().drafts[tab().topic].value});
    }

    // Copy

    void chooseTarget() {
        tab().topic = any(m_targets);
        m_rig.type(u"To topic"_s, tab().topic);
    }
    void editCopy() {
        if (tab().newColor.isEmpty()) {
            press(u"Add a change"_s);
            m_rig.type(u"Path"_s, u"value.color"_s);
        }
        tab().newColor = u"shade-%1"_s.arg(m_trace.size());
        m_rig.type(u"New value"_s, tab().newColor);
        REQUIRE(!m_rig.action(u"copy.apply"_s)->isEnabled());
    }
    void maskCopy() {
        tab().hidesName = true;
        if (const QString options = u"Schemas, partitioner and masking"_s; !m_rig.all<QWidget>(options).isEmpty())
            press(options);
        press(u"Mask a field"_s);
        QTest::keyClicks(m_rig.all<QLineEdit>(u"Field to mask"_s).last(), u"value.name"_s);
        if (auto* suggestions = QApplication::activePopupWidget())
            suggestions->close();
        auto* method = m_rig.all<QComboBox>(u"Masking rule"_s).last();
        method->setCurrentIndex(method->findText(u"Hide"_s));
        REQUIRE(!m_rig.action(u"copy.apply"_s)->isEnabled());
    }
    /// Nothing that was prepared for the old topic may stay.
    void copyOtherTopic() {
        const QString topic = otherThan(tab().sourceTopic);
        tab() = {.cluster = tab().cluster,
                 .kind = tab().kind,
                 .topic = tab().source == tab().cluster ? QString() : topic,
                 .source = tab().source,
                 .sourceTopic = topic};
        m_rig.choose(u"From topic"_s, topic);
        REQUIRE(!m_rig.action(u"copy.apply"_s)->isEnabled() && !m_rig.action(u"copy.arrival"_s)->isVisible());
    }
    void applyCopy() {
        const Values expected = m_world.copied(tab());
        const auto* button = m_rig.action(u"copy.apply"_s);
        if (m_rig.action(u"copy.again"_s)->isVisible())
            m_rig.trigger(u"copy.again"_s);
        UNTIL(button->isEnabled());
        if (!button->text().contains(QRegularExpression(u"^(Send|Copy) %1\\b"_s.arg(expected.size()))))
            throw Stuck{u"The button says \"%1\" for %2 messages."_s.arg(button->text()).arg(expected.size())};
        const qint64 before = newestAuditEntry().id;
        m_rig.trigger(u"copy.apply"_s);
        waitForChange(before);
        UNTIL(m_rig.find<QLineEdit>(u"To topic"_s)->isEnabled());
        expectArrived(here(), expected);
        if (tab().source == tab().cluster) {
            m_world.copies.insert({tab().source, tab().sourceTopic}, here());
            m_world.passMasksOn({tab().source, tab().sourceTopic});
        }
    }

    // Checks

    void check() {
        const auto tabs = m_rig.main().tabs();
        REQUIRE(tabs.size() == m_tabs.size());
        for (const auto* each : tabs) {
            const auto place = each->location();
            const ExpectedTab expected = m_tabs.value(each);
            if (place.cluster != expected.cluster || place.kind != expected.kind || place.name != expected.topic)
                throw Stuck{u"A tab is at %1 instead of %2/%3/%4."_s.arg(place.toText(), expected.cluster,
                                                                         expected.kind, expected.topic)};
        }
        if (tab().kind == u"messages")
            checkMessages();
        else if (tab().kind == u"send")
            checkCompose();
        else
            checkCopy();
    }
    void checkMessages() {
        REQUIRE(m_rig.find<QLineEdit>(u"Search for"_s)->text() == tab().query);
        if (!tab().hasRun) {
            REQUIRE(listed().isEmpty() && !m_rig.action(u"messages.export"_s)->isEnabled() &&
                    !m_rig.action(u"messages.replay"_s)->isEnabled());
            return;
        }
        UNTIL(listed().size() >= tab().rowsMin && m_rig.main().page()->workInProgress().isEmpty() &&
              !m_rig.list()->window()->isLoading());
        const auto matches = m_world.matches(here(), tab().query);
        const auto positions = listed();
        REQUIRE(QSet(positions.begin(), positions.end()).size() == positions.size());
        for (int row = 0; row < positions.size(); ++row) {
            REQUIRE(matches.contains(positions[row]));
            expectSame({QJsonDocument::fromJson(m_rig.list()->window()->row(row).value.value_or("")).object()},
                       {m_world.shown(here(), positions[row])});
        }
        QList<Position> selected;
        for (const auto& id : m_rig.list()->selectedIds())
            selected.append({id.partition, id.offset});
        REQUIRE(tab().selected ? selected == *tab().selected : selected.size() <= 1);
    }
    void checkCompose() {
        UNTIL(m_rig.find<QComboBox>(u"Topic"_s)->currentText() == tab().topic &&
              !m_rig.text().contains(u"still loading"));
        const QString shown = m_rig.find<QPlainTextEdit>(u"Value"_s)->toPlainText();
        if (tab().wasRestored && tab().drafts.value(tab().topic).wasMaskedLater && shown.isEmpty())
            tab().drafts.remove(tab().topic);
        if (tab().drafts.contains(tab().topic))
            expectSame({QJsonDocument::fromJson(shown.toUtf8()).object()}, {tab().drafts[tab().topic].value});
        else
            REQUIRE(!shown.contains(u"@mail.test"));
    }
    void checkCopy() {
        ExpectedTab& expected = tab();
        UNTIL(m_rig.find<QComboBox>(u"From topic"_s)->currentText() == expected.sourceTopic);
        REQUIRE(m_rig.find<QComboBox>(u"From cluster"_s)->currentData() == expected.source);
        REQUIRE(m_rig.find<QComboBox>(u"To cluster"_s)->currentData() == expected.cluster);
        REQUIRE(textOf(u"To topic"_s) == expected.topic);
        if (std::exchange(expected.mayLoseEdit, false) && textOf(u"New value"_s).isEmpty())
            expected.newColor.clear(); // Edits of sensitive data are not saved.
        REQUIRE(textOf(u"New value"_s) == expected.newColor);
        QStringList expectedMasks;
        if (expected.source != expected.cluster && m_world.masked.contains({expected.source, expected.sourceTopic}))
            expectedMasks.append(u"value.email"_s);
        if (expected.hidesName)
            expectedMasks.append(u"value.name"_s);
        UNTIL(textsOf(u"Field to mask"_s) == expectedMasks);
        if (expected.isBlocked)
            UNTIL(m_rig.action(u"copy.apply"_s)
                      ->refusal()
                      .contains(QRegularExpression(u"no longer available|had a condition"_s)));
        else
            REQUIRE(textOf(u"Search for"_s) == expected.query);
    }
    /// Reads the topic with kcat. It must hold what it held before, and `added`.
    void expectArrived(const Topic& topic, const Values& added) {
        QMap<Position, QJsonObject> read;
        const QByteArray lines = m_rig.kcat(topic.first, {u"-Cqe"_s, u"-X"_s, u"fetch.wait.max.ms=5"_s, u"-f"_s,
                                                          u"%p %o %s\x1e"_s, u"-t"_s, topic.second});
        for (const auto& line : QString::fromUtf8(lines).split(u'\x1e', Qt::SkipEmptyParts))
            read.insert({line.section(u' ', 0, 0).toInt(), line.section(u' ', 1, 1).toLongLong()},
                        QJsonDocument::fromJson(line.section(u' ', 2).toUtf8()).object());
        expectSame(read.values(), m_world.messages[topic].values() + added);
        m_world.messages[topic] = read;
    }
    static void expectSame(const Values& found, const Values& expected) {
        if (sortedJson(found) != sortedJson(expected))
            throw Stuck{u"Found:\n%1\nExpected:\n%2"_s.arg(sortedJson(found), sortedJson(expected))};
    }

    // Tools

    ExpectedTab& tab() { return m_tabs[m_rig.main().currentTab()]; }
    Topic here() { return {tab().cluster, tab().topic}; }
    /// The current tab is new.
    void adopt(const ExpectedTab& opened) {
        REQUIRE(!m_tabs.contains(m_rig.main().currentTab()));
        tab() = opened;
        if (opened.kind == u"messages")
            noteReading();
    }
    QString any(const QStringList& choices) { return choices[m_random.bounded(choices.size())]; }
    [[nodiscard]] QString otherThan(const QString& topic) const { return m_topics[1 - m_topics.indexOf(topic)]; }
    QJsonObject newValue(const QString& color) {
        const int number = ++m_values;
        return {{u"color"_s, color},
                {u"name"_s, u"Person %1"_s.arg(number)},
                {u"email"_s, u"p%1@mail.test"_s.arg(number)},
                {u"id"_s, number}};
    }
    QList<Position> listed() {
        QList<Position> positions;
        const auto* rows = m_rig.list()->window();
        for (int row = 0; row < rows->rowCount(); ++row)
            positions.append({rows->row(row).partition, rows->row(row).offset});
        return positions;
    }
    Position inspected() { return listed().at(m_rig.list()->currentRow()); }
    /// The texts of the fields with this name, sorted.
    QStringList textsOf(const QString& name) {
        QStringList texts;
        for (const auto* field : m_rig.all<QLineEdit>(name))
            texts.append(field->text());
        texts.sort();
        return texts;
    }
    QString textOf(const QString& name) { return textsOf(name).join(u'|'); }
    void press(const QString& button) { CountingUser(m_rig.desk()).press(button); }
    models::audit::AuditEntry newestAuditEntry() {
        return m_rig.services().audit->newest(tab().cluster, 1).result()->value(0);
    }
    /// Approves the plan if one is shown, and waits until the change has ended.
    void waitForChange(qint64 newestBefore) {
        waitUntil(u"the change ends"_s, [&] {
            if (auto* plan = qobject_cast<ui::widgets::PlanDialog*>(m_rig.desk().dialog())) {
                for (auto* consent : plan->findChildren<QCheckBox*>()) // A walk may copy the same messages twice.
                    consent->setChecked(true);
                QTest::keyClick(plan, Qt::Key_Return);
            }
            const auto entry = newestAuditEntry();
            return entry.id != newestBefore && entry.outcome == models::audit::Outcome::Done;
        });
    }

    WorkspaceRig& m_rig;
    QRandomGenerator m_random;
    QMap<QString, int>& m_taken;
    QStringList m_clusters, m_trace;
    ExpectedWorld m_world;
    QMap<const ui::shell::Tab*, ExpectedTab> m_tabs;
    int m_values = 0;
};

} // namespace tests

class TabWalkTest : public QObject {
    Q_OBJECT
    static constexpr int kSteps = 200;

private slots:
    void whatIsSentIsWhatIsShown_data() {
        QTest::addColumn<int>("seed");
        const int only = qEnvironmentVariableIntValue("SAMSA_SEED");
        const int seeds = std::max(1, qEnvironmentVariableIntValue("SAMSA_SEEDS"));
        for (int seed = std::max(1, only); seed <= (only > 0 ? only : seeds); ++seed)
            QTest::addRow("seed %d", seed) << seed;
    }
    void whatIsSentIsWhatIsShown() {
        QFETCH(int, seed);
        QMap<QString, int> taken;
        tests::WorkspaceRig::attempt(
            [&](tests::WorkspaceRig& rig) { tests::TabWalk(rig, static_cast<quint32>(seed), taken).walk(kSteps); });
        if (seed == 1 && !QTest::currentTestFailed()) // The seed that always runs must take every kind of step.
            QCOMPARE(taken.keys(0).join(u", "), QString());
    }
};

SAMSA_TEST(TabWalkTest)
#include "tab_walk_test.moc"
