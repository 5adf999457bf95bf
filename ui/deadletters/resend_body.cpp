#include "ui/deadletters/resend_body.h"

#include "models/base/format.h"
#include "models/operations/harm.h"
#include "ui/changes/plan_view.h"
#include "ui/deadletters/repair_choice.h"
#include "ui/sending/form_parts.h"
#include "ui/sending/replay_text.h"
#include "ui/shell/error_text.h"
#include "ui/theme/style.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QBoxLayout>
#include <QCheckBox>
#include <QPainter>
#include <QSpinBox>

namespace ui::deadletters {

using models::deadletters::LeftOutLetters;
using models::deadletters::Outcome;
using Stage = Resending::Stage;
namespace format = models::format;

namespace {

constexpr int kRowTitleWidth = 56;
constexpr int kKeysShownMax = 11;
constexpr qsizetype kKeyCharactersMax = 36, kUsualKeyCharacters = 14;
constexpr qint64 kRateOfferedFrom = 100; ///< Fewer messages overload no consumer.

class SunkenLines : public QWidget {
public:
    explicit SunkenLines(QWidget* parent)
        : QWidget(parent) {
        auto* column = new QVBoxLayout(this);
        column->setContentsMargins(10, 6, 6, 6);
        column->setSpacing(2);
    }

protected:
    void paintEvent(QPaintEvent*) override {
        QPainter painter(this);
        const auto& colors = theme::of(this);
        theme::drawBox(&painter, rect(), colors.sunken, colors.sunken, theme::kRadius);
    }
};

/// One of the lines may hold the button that is being pressed, so they are deleted later.
void clearLines(QWidget* box) {
    while (auto* item = box->layout()->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
    box->hide();
}

void addLine(QWidget* box, const QString& text, const QString& button, const std::function<void()>& pressed) {
    auto* line = new QWidget(box);
    auto* row = sending::controlRow();
    line->setLayout(row);
    row->addWidget(sending::wrappedLabel(text, line, theme::Face::Text, theme::Ink::Primary), 1);
    auto* action = widgets::localAction(line, button, pressed);
    action->setToolTip(text);
    row->addWidget((new widgets::Button(action, theme::ButtonKind::Quiet, line))->small());
    box->layout()->addWidget(line);
    box->show();
}

widgets::PlanText textOfPlan(const Resending& resending) {
    const auto& plan = resending.plan();
    const auto letters = resending.letters();
    widgets::PlanText text;
    if (plan) {
        text = changes::planText(*plan);
        text.lines.clear();
        text.details.append(std::exchange(text.undo, {}));
        text.affectedTitle = ResendBody::tr("Readers");
    } else if (letters.sent.count == 0 && !letters.leftOut.isEmpty()) {
        text.headline = ResendBody::tr("Nothing will be sent.");
    } else if (!resending.parts().isEmpty()) {
        text = sending::refusedText(resending.parts(), plan.error());
    } else if (!plan.error().isEmpty()) {
        (resending.letterCount() == 0 ? text.consequences : text.losses).append(plan.error());
    } else {
        text.consequences.append(ResendBody::tr("Reading the dead letters and their originals…"));
    }
    // The letters that are left out have their own box.
    for (const auto& group : letters.leftOut)
        for (auto* sentences : {&text.warnings, &text.consequences})
            sentences->removeIf([&group](const QString& each) { return each.startsWith(group.sentence().chopped(1)); });
    return text;
}

widgets::PlanText textOfRun(const Resending& resending) {
    const sending::ReplayTask& task = *resending.task();
    if (!task.outcome)
        return {.headline = task.plan.headline};
    if (!*task.outcome)
        return {.headline = ResendBody::tr("Sending did not finish."), .losses = {task.text()}};
    const auto& report = *task.context->report;
    widgets::PlanText text;
    text.headline = (report.tally.sent == 1 ? ResendBody::tr("%1 message was sent to %2 again.")
                                            : ResendBody::tr("%1 messages were sent to %2 again."))
                        .arg(format::count(report.tally.sent), task.plan.target);
    const bool isPlain = task.isFinished() && !task.mayHaveRepeated() && !task.isIncomplete() && report.notes.isEmpty();
    (isPlain ? text.details : text.warnings).append(task.text());
    if (const auto& outcomes = resending.outcomes(); outcomes && !*outcomes)
        text.warnings.append(
            ResendBody::tr("Their outcomes are unknown. %1").arg(shell::failureSentence(outcomes->error())));
    return text;
}

/// The worst outcome decides, so that the result never looks good while a message has failed again.
Outcome worstOf(const models::deadletters::OutcomeCounts& counts) {
    for (const Outcome outcome : {Outcome::FailedAgain, Outcome::Unknown, Outcome::Waiting, Outcome::Read})
        if (countOf(counts, outcome) > 0)
            return outcome;
    return Outcome::Unknown;
}

QString iconOf(Outcome outcome) {
    return outcome == Outcome::Read      ? QStringLiteral("check")
           : outcome == Outcome::Waiting ? QStringLiteral("clock")
                                         : QStringLiteral("warning");
}

} // namespace

ResendBody::ResendBody(Resending* resending, QWidget* parent)
    : QWidget(parent)
    , m_resending(resending)
    , m_column(new QVBoxLayout(this))
    , m_top(new widgets::PlanBody(this))
    , m_rest(new widgets::PlanBody(this))
    , m_leftOut(new SunkenLines(this))
    , m_outcomes(new SunkenLines(this))
    , m_keys(sending::wrappedLabel({}, this, theme::Face::Mono, theme::Ink::Primary)) {
    m_column->setContentsMargins({});
    m_column->setSpacing(12);
    m_column->addWidget(m_top);
    m_column->addWidget(m_outcomes);
    m_column->addWidget(m_leftOut);
    m_repairRow = addRow(tr("Repair"), new RepairChoice(resending, this));
    m_keysRow = addRow(tr("Keys"), m_keys);
    makeOptions();
    m_column->addWidget(m_rest);
}

QWidget* ResendBody::addRow(const QString& title, QWidget* content) {
    auto* line = new QWidget(this);
    auto* label = new widgets::PlainLabel(title, line, theme::Face::Strong);
    label->setMinimumWidth(std::max(label->sizeHint().width(), theme::scaled(this, kRowTitleWidth)));
    if (content != m_keys)
        label->setMinimumHeight(theme::kFieldHeight);
    auto* row = sending::controlRow();
    line->setLayout(row);
    row->addWidget(label, 0, Qt::AlignTop);
    row->addWidget(content, 1);
    m_column->addWidget(line);
    return line;
}

void ResendBody::makeOptions() {
    m_rate = sending::rateField(this);
    m_rate->setValue(m_resending->choices().messagesPerSecond);
    m_rateRow = addRow(tr("Rate"), m_rate);
    m_keepTimestamps = new QCheckBox(tr("Keep timestamps"), this);
    m_keepTimestamps->setChecked(m_resending->choices().keepsTimestamps);
    m_column->addWidget(m_keepTimestamps);
    const auto choose = [this] {
        auto choices = m_resending->choices();
        choices.messagesPerSecond = m_rate->value();
        choices.keepsTimestamps = m_keepTimestamps->isChecked();
        m_resending->choose(choices);
    };
    connect(m_rate, &QSpinBox::valueChanged, this, choose);
    connect(m_keepTimestamps, &QCheckBox::toggled, this, choose);
}

void ResendBody::follow() {
    const Stage stage = m_resending->stage();
    const bool showsRun = stage == Stage::Running || stage == Stage::Ended;
    m_repairRow->setVisible(!showsRun);
    clearLines(m_outcomes);
    showOptions();
    if (showsRun) {
        clearLines(m_leftOut);
        m_keysRow->hide();
        return showRun();
    }
    showText(textOfPlan(*m_resending));
    const auto letters = m_resending->letters();
    showLeftOut(letters.leftOut);
    showKeys(letters.sent);
}

void ResendBody::showText(widgets::PlanText text) {
    text.isNarrow = true;
    m_top->setPlan({.headline = std::exchange(text.headline, {}),
                    .harms = std::exchange(text.harms, {}),
                    .losses = std::exchange(text.losses, {}),
                    .warnings = std::exchange(text.warnings, {})});
    m_rest->setPlan(text);
}

void ResendBody::showLeftOut(const QList<LeftOutLetters>& leftOut) {
    clearLines(m_leftOut);
    for (const auto& group : leftOut)
        addLine(m_leftOut, group.sentence(), tr("Show"), [this, group] { emit showRequested(group); });
    const auto addIncluded = [this](bool ResendChoices::* included, const QString& text) {
        if (m_resending->choices().*included)
            addLine(m_leftOut, text, tr("Leave out"), [this, included] {
                auto choices = m_resending->choices();
                choices.*included = false;
                m_resending->choose(choices);
            });
    };
    addIncluded(&ResendChoices::includesNewer, tr("Keys that have newer values are included."));
    addIncluded(&ResendChoices::includesSent, tr("Messages that were already sent again are included."));
}

void ResendBody::showKeys(const models::deadletters::LetterList& letters) {
    models::deadletters::LetterList shown{letters.count};
    qsizetype characters = 0;
    for (auto letter : letters.listed.mid(0, kKeysShownMax)) {
        if (letter.key.size() > kKeyCharactersMax) // Long keys often differ only at their end.
            letter.key =
                letter.key.first(kKeyCharactersMax / 2) + QChar(0x2026) + letter.key.last(kKeyCharactersMax / 2);
        characters += letter.key.size();
        if (characters <= kKeysShownMax * kUsualKeyCharacters)
            shown.listed.append(letter);
    }
    m_keys->setText(shown.titles(kKeysShownMax));
    m_keysRow->setVisible(letters.count > 0);
}

/// An option is offered only where it matters, and stays while the user has changed it.
void ResendBody::showOptions() {
    const Stage stage = m_resending->stage();
    const auto& choices = m_resending->choices();
    const auto& plan = m_resending->plan();
    m_rateRow->setVisible(stage != Stage::Ended &&
                          (m_resending->letterCount() >= kRateOfferedFrom || choices.messagesPerSecond > 0));
    const bool mayExpire = plan && kindsOf(plan->harms).contains(models::operations::HarmKind::Expiry);
    m_keepTimestamps->setVisible(
        stage != Stage::Running && stage != Stage::Ended &&
        (mayExpire || m_keepTimestamps->hasFocus() || choices.keepsTimestamps != ResendChoices().keepsTimestamps));
}

void ResendBody::showRun() {
    showText(textOfRun(*m_resending));
    const auto& outcomes = m_resending->outcomes();
    if (!outcomes || !*outcomes)
        return;
    const Outcome worst = worstOf((*outcomes)->counts);
    auto* line = new QWidget(m_outcomes);
    auto* row = sending::controlRow();
    line->setLayout(row);
    row->addWidget(sending::iconMark(iconOf(worst), inkOf(worst), line), 0, Qt::AlignTop);
    auto* text = sending::wrappedLabel(describe(**outcomes), line, theme::Face::Medium, inkOf(worst));
    text->setAccessibleDescription(titleOf(worst));
    row->addWidget(text, 1);
    m_outcomes->layout()->addWidget(line);
    m_outcomes->show();
}

} // namespace ui::deadletters
