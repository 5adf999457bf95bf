// The cards beside the map: the guided steps, the active faults, the check-up, the snapshots and the clock.
#include "models/base/certainty.h"
#include "models/base/format.h"
#include "ui/lab/cluster_map.h"
#include "ui/lab/experiments_page.h"
#include "ui/lab/lab_form.h"
#include "ui/lab/wording.h"
#include "ui/shell/error_text.h"
#include "ui/widgets/button.h"
#include "ui/widgets/flow_layout.h"
#include "ui/widgets/label.h"

#include <QLineEdit>
#include <QMenu>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::Finding;
using models::lab::SavedSnapshot;
using models::lab::TimelineEntry;
using theme::Face;
using theme::Ink;

namespace {

/// The state of the guided steps is nothing, "seen" after the second step, or "done".
const QString kGuideKey = u"guide"_s;
const QString kGuideTag = u"first-experiment"_s;
constexpr int kFindingsShown = 4, kRowsShownMax = 40;

QList<Span> aside(const QString& text, Ink ink = Ink::Secondary) {
    return {{text, Face::Small, ink}};
}

SpanLabel* addNote(widgets::Card* card) {
    auto* note = new SpanLabel(card);
    auto* line = new QVBoxLayout;
    line->setContentsMargins(12, 0, 12, 6);
    line->addWidget(note);
    card->body()->addLayout(line);
    return note;
}

} // namespace

ExperimentsPage::Panel ExperimentsPage::addPanel(QVBoxLayout* column, const QString& title, QAction* action,
                                                 const QString& icon) {
    Panel panel{makePanel(title, column->parentWidget())};
    panel.card->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    if (action != nullptr)
        panel.card->head()->addWidget(smallButton(action, theme::ButtonKind::Quiet, panel.card, icon));
    panel.rows = new RowList(panel.card);
    panel.card->body()->addWidget(panel.rows);
    column->addWidget(panel.card);
    return panel;
}

void ExperimentsPage::makeCards(QVBoxLayout* column) {
    m_guide = addPanel(column, tr("Try the lab"), widgets::localAction(this, tr("Hide"), [this] {
                           context().setState(location(), kGuideKey, u"done"_s);
                           m_map->setFocus();
                           showGuide();
                       }));
    m_faults = addPanel(column, tr("Active faults"), m_save);
    m_findings = addPanel(column, tr("Check-up"));
    column->setStretchFactor(m_findings.card, 1);
    m_findings.card->body()->addStretch(1);
    m_findingsNote = addNote(m_findings.card);
    m_snapshots = addPanel(column, tr("Snapshots"), m_take, u"camera"_s);

    auto* clock = addPanel(column, tr("Clock")).card;
    m_clockNote = new SpanLabel(clock);
    clock->head()->insertWidget(2, m_clockNote, 1000);
    clock->head()->setContentsMargins(12, 0, theme::kGap, 2);
    auto* inset = new QVBoxLayout;
    inset->setContentsMargins(12, 0, theme::kGap, theme::kGap);
    auto* steps = new widgets::FlowLayout(6);
    inset->addLayout(steps);
    clock->body()->addLayout(inset);
    steps->addWidget(new widgets::PlainLabel(tr("Advance by"), clock, Face::Text, Ink::Secondary));
    for (const auto& [text, word] :
         {std::pair(tr("1 hour"), u"1h"_s), {tr("1 day"), u"1d"_s}, {tr("8 days"), u"8d"_s}}) {
        auto* action = widgets::localAction(this, tr("Advance the clock by %1").arg(text),
                                            [this, word = word] { start(actionOf(Kind::Advance, {word})); });
        steps->addWidget((new widgets::Button(action, text, theme::ButtonKind::Normal, clock))->small());
    }
    steps->addWidget((new widgets::Button(m_advance, tr("Other…"), theme::ButtonKind::Normal, clock))->small());
}

RowSpec ExperimentsPage::placeholder(Part part, const QString& whenEmpty) const {
    if (lab().arrivedMs(part) > 0)
        return {u" none"_s, aside(whenEmpty)};
    const auto& error = lab().error(part);
    return {u" none"_s, error ? aside(shell::whatFailed(*error), Ink::Bad) : aside(tr("Loading…"))};
}

void ExperimentsPage::showGuide() {
    const auto& timeline = known().timeline;
    const auto snapshot = std::ranges::find(known().snapshots, kGuideTag, &SavedSnapshot::tag);
    const bool hasBegun = snapshot != known().snapshots.end();
    const qint64 sinceMs = hasBegun ? snapshot->atMs : 0;
    const auto happened = [&](const auto& is) {
        return std::ranges::any_of(timeline,
                                   [&](const TimelineEntry& entry) { return entry.atMs >= sinceMs && is(entry); });
    };
    const bool hasFault = happened([](const TimelineEntry& entry) { return entry.kind == u"fault"; });
    if (hasBegun && happened([](const TimelineEntry& entry) { return entry.rewound; }) &&
        context().state(location(), kGuideKey) != u"done"_s)
        context().setState(location(), kGuideKey, u"done"_s);
    const QString state = context().state(location(), kGuideKey).toString();
    const bool isUntouched = !hasFault && known().snapshots.isEmpty() && known().aheadMs == 0;
    m_guide.card->setVisible(state != u"done" && (hasBegun || isUntouched) && lab().arrivedMs(Part::Snapshots) > 0 &&
                             lab().arrivedMs(Part::Timeline) > 0);
    if (m_guide.card->isHidden())
        return;

    const auto& findings = known().checkup.findings;
    const auto duplicate = std::ranges::find_if(findings, [](const Finding& finding) {
        return finding.rule == u"no-idempotence" && finding.level == Finding::Level::Error;
    });
    const bool isFound = hasFault && duplicate != findings.end();
    const bool isHit =
        happened([](const TimelineEntry& entry) { return entry.phase == u"hit" || entry.phase == u"end"; });
    const auto see = [this, key = isFound ? duplicate->key : QString()] {
        context().setState(location(), kGuideKey, u"seen"_s);
        context().go({location().cluster, u"checkup"_s, {}, {{u"selected"_s, key}}});
    };
    const auto step = [](int number, bool isDone, const QString& title, const QString& note, const RowButton& button) {
        return RowSpec{.key = QString::number(number),
                       .title = {{title, Face::Medium}},
                       .notes = {aside(note)},
                       .badge = QString::number(number),
                       .icon = isDone ? u"check"_s : QString(),
                       .tone = isDone ? theme::Tone::Good : theme::Tone::Accent,
                       .buttons = {button}};
    };
    const QString first = tr("Lose a response first");
    m_guide.rows->setRows(
        {step(1, hasFault, tr("Lose a response"), tr("Takes a snapshot, then drops one answer to a producer."),
              {tr("Lose it"), tr("Lose a response"), [this] { loseFirstResponse(); }, false,
               known().clients.isEmpty() ? tr("Connect a producer first, or start the demo") : QString()}),
         step(2, isFound && state == u"seen", tr("See the duplicate"),
              isFound    ? tr("The producer tried again, and the check-up caught it.")
              : isHit    ? tr("None so far. An idempotent producer leaves none.")
              : hasFault ? tr("Waiting for a producer to write.")
                         : tr("Without idempotence, its retry is stored twice."),
              {tr("Show"), tr("See the duplicate"), see, false, hasFault ? QString() : first}),
         step(3, false, tr("Go back"), tr("Rewinds to the snapshot. Clients stay connected."),
              {tr("Rewind…"), tr("Rewind to before the fault"), [this] { start(actionOf(Kind::Rewind, {kGuideTag})); },
               false, hasBegun ? QString() : first})});
}

void ExperimentsPage::loseFirstResponse() {
    QStringList words{u"lose-response"_s, u"Produce"_s, u"--times"_s, u"1"_s};
    // The check-up knows which producer will show a duplicate.
    const auto& findings = known().checkup.findings;
    const auto careless = std::ranges::find_if(findings, [](const Finding& finding) {
        return finding.rule == u"no-idempotence" && !finding.clientName.isEmpty();
    });
    if (careless != findings.end())
        words << u"--client"_s << careless->clientName;
    else if (lab().findClient(u"checkout"_s) != nullptr)
        words << u"--client"_s << u"checkout"_s;
    const auto lose = [this, words] { start(actionOf(Kind::Fault, words)); };
    if (std::ranges::count(known().snapshots, kGuideTag, &SavedSnapshot::tag) > 0)
        lose();
    else
        start(actionOf(Kind::Snapshot, {kGuideTag}), lose);
}

void ExperimentsPage::showFaults() {
    const auto& ended = known().endedFaults;
    const auto hitCertainty =
        known().hitsArePartial ? models::Certainty::atLeast(tr("some brokers do not answer")) : models::Certainty();
    QList<RowSpec> rows;
    for (const auto& fault : known().faults.mid(0, kRowsShownMax) + ended.last(std::min<qsizetype>(ended.size(), 2))) {
        const QString id = QString::number(fault.id);
        rows.append({.key = fault.ended ? u"ended "_s + id : id,
                     .title = {{fault.title, Face::Text, fault.ended ? Ink::Secondary : Ink::Primary}},
                     .notes = {aside(fault.detail)},
                     .badge = id,
                     .tone = fault.ended ? theme::Tone::Neutral : Wording::toneOf(fault),
                     .figure = models::figureText({fault.hits, hitCertainty}, models::format::count(fault.hits)),
                     .unit = fault.hits == 1 ? tr("hit") : tr("hits"),
                     .figureDoubt = models::explanation(hitCertainty),
                     .buttons = {{fault.ended ? tr("Clear") : tr("Heal"),
                                  (fault.ended ? tr("Clear fault %1") : tr("Heal fault %1")).arg(id),
                                  [this, id] { start(actionOf(Kind::Heal, {id})); }, fault.ended}}});
    }
    const qsizetype count = known().faults.size();
    if (count > kRowsShownMax)
        rows.append({u" more"_s, aside(tr("%1 more").arg(count - kRowsShownMax))});
    if (rows.isEmpty())
        rows.append(placeholder(Part::Faults, tr("Click the map to add a fault.")));
    m_faults.card->setNote(count > 0 ? QString::number(count) : QString());
    m_faults.rows->setRows(rows);
}

void ExperimentsPage::showFindings() {
    const auto& checkup = known().checkup;
    QList<RowSpec> rows;
    for (const auto& finding : checkup.findings) {
        if (finding.level == Finding::Level::Passed || rows.size() >= kFindingsShown)
            continue;
        const auto tone = Wording::toneOf(finding.level);
        const auto show = [this, key = finding.key] {
            context().go({location().cluster, u"checkup"_s, {}, {{u"selected"_s, key}}});
        };
        rows.append(
            {.key = finding.key,
             .title = {{tr("%1: ").arg(Wording::nameOf(finding.level)), Face::Strong, inkOf(tone)}, {finding.title}},
             .notes = {aside(finding.detail), withSettings(finding.fix, Face::Small, Ink::Secondary)},
             .icon = Wording::iconOf(finding.level),
             .tone = tone,
             .buttons = {{tr("Evidence"), tr("Evidence: %1").arg(finding.title), show, true}}});
        if (finding.evidence.isEmpty()) {
            rows.last().key += u" plain"_s;
            rows.last().buttons.clear();
        } else if (!Wording::isProblem(finding)) {
            rows.last().notes.clear(); // Its evidence has them.
        }
    }
    const auto problems = std::ranges::count_if(checkup.findings, Wording::isProblem);
    if (problems > kFindingsShown)
        rows.append({.key = u" more"_s,
                     .title = aside(tr("%1 more").arg(problems - kFindingsShown)),
                     .buttons = {{tr("Show all"), tr("Show the whole check-up"),
                                  [this] { context().go(placeOf(u"checkup"_s)); }, true}}});
    if (checkup.findings.isEmpty())
        rows.append(placeholder(Part::Checkup, tr("No client has been checked yet.")));
    else if (rows.isEmpty())
        rows.append(placeholder(Part::Checkup,
                                tr("No problem found since %1.").arg(models::format::clock(checkup.sinceMs, false))));
    m_findings.card->setNote(Wording::summaryOf(checkup.findings));
    m_findings.rows->setRows(rows);
    m_findingsNote->setText(Wording::gapsOf(checkup), Ink::Warn);
}

void ExperimentsPage::showSnapshots(qint64 nowMs) {
    QList<RowSpec> rows;
    for (const auto& snapshot : known().snapshots.mid(0, kRowsShownMax)) {
        const QString tag = snapshot.tag;
        const QString when = nowMs - snapshot.atMs < 12 * 3'600'000
                                 ? models::format::clock(snapshot.atMs, false).left(5)
                                 : models::format::dayAndClock(snapshot.atMs, false);
        const QString facts =
            (snapshot.damaged ? tr("damaged") : tr("%1, %2").arg(when, models::format::bytes(snapshot.bytes)))
                .replace(u' ', QChar::Nbsp);
        rows.append(
            {.key = tag,
             .title = {{tag + u' ', Face::Mono}, {facts, Face::Small, Ink::Secondary}},
             .buttons = {
                 {tr("More"), tr("Fork or delete %1").arg(tag), [this, tag] { showSnapshotMenu(tag); }, true},
                 {tr("Rewind…"), tr("Rewind to %1").arg(tag), [this, tag] { start(actionOf(Kind::Rewind, {tag})); }}}});
    }
    if (const qsizetype more = known().snapshots.size() - rows.size(); more > 0)
        rows.append({u" more"_s, aside(tr("%1 older ones are listed by samsa cluster snapshots.").arg(more))});
    if (rows.isEmpty())
        rows.append(placeholder(Part::Snapshots, tr("Take one to return to this moment later.")));
    m_snapshots.rows->setRows(rows);
}

void ExperimentsPage::showSnapshotMenu(const QString& tag) {
    auto* menu = makeMenu(tag, this);
    menu->addAction(tr("Fork…"), this, [this, tag] { promptForFork(tag); });
    menu->addAction(tr("Delete…"), this, [this, tag] { start(actionOf(Kind::DeleteSnapshot, {tag})); });
    const QWidget* button = window()->focusWidget();
    menu->popup(m_snapshots.card->isAncestorOf(button) ? button->mapToGlobal(button->rect().bottomLeft())
                                                       : QCursor::pos());
}

void ExperimentsPage::showClock() {
    const QString state =
        known().aheadMs > 0
            ? tr("Data is aged by %1; clients keep real time").arg(models::format::duration(known().aheadMs))
            : tr("Ages the data; clients keep real time");
    m_clockNote->setSpans(placeholder(Part::Clock, state).title);
}

void ExperimentsPage::promptForSnapshot() {
    auto* form = new LabForm(tr("Take snapshot"),
                             tr("Saves all data of %1. Its brokers pause for a moment.").arg(lab().cluster()), this);
    auto* tag =
        form->addLine(tr("Tag"), u"before-upgrade"_s,
                      u"at-"_s + models::format::clock(QDateTime::currentMSecsSinceEpoch(), false).replace(u':', u'-'));
    ask(form, tr("Take snapshot"), [this, tag] { return actionOf(Kind::Snapshot, {tag->text().trimmed()}); });
}

void ExperimentsPage::promptForFork(const QString& tag) {
    auto* form = new LabForm(tr("Fork %1").arg(tag),
                             tr("Starts a new local cluster from this snapshot of %1.").arg(lab().cluster()), this);
    auto* name = form->addLine(tr("Name"), {}, lab().cluster() + u"-fork"_s);
    ask(form, tr("Fork"), [this, tag, name] { return actionOf(Kind::Fork, {tag, name->text().trimmed()}); });
}

void ExperimentsPage::promptForDuration() {
    auto* form = new LabForm(tr("Advance the clock"),
                             tr("The data gets older by this much, and retention, compaction and expiry run."), this);
    auto* duration = form->addLine(tr("Advance by"), tr("such as 30m, 12h or 8d"));
    ask(form, tr("Show the plan"),
        [this, duration] { return actionOf(Kind::Advance, {duration->text().remove(u' ')}); });
}

void ExperimentsPage::saveFaultsAsScript() {
    lab().ask(u"fired"_s, {}, this, [this](const models::Result<QJsonObject>& answer) {
        if (!answer)
            return context().notify({shell::failureSentence(answer.error()), theme::Tone::Bad});
        saveScript(answer->value(u"active").toString(), lab().cluster() + u".faults"_s, {});
    });
}

} // namespace ui::lab
