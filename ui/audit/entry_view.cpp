#include "ui/audit/entry_view.h"

#include "models/audit/entry_text.h"
#include "models/base/format.h"
#include "models/changes/operator_check.h"
#include "ui/widgets/button.h"
#include "ui/widgets/command_box.h"
#include "ui/widgets/label.h"

#include <QGridLayout>
#include <QVBoxLayout>

namespace ui::audit {

using models::audit::AuditEntry;
using models::audit::Outcome;
using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kLinesMax = 100; ///< an export has them all

QString sentenceOf(const AuditEntry& entry) {
    const QString when = models::format::dateTime(entry.startedMs);
    const QString who = entry.actor.isEmpty() ? when : EntryView::tr("%1 by %2", "time, user").arg(when, entry.actor);
    const QString detail = detailText(entry);
    switch (entry.outcome) {
    case Outcome::Done:
        if (entry.continues)
            return EntryView::tr("Started %1: %2").arg(who, detail);
        return detail.isEmpty() ? EntryView::tr("Done %1.").arg(who) : EntryView::tr("Done %1: %2").arg(who, detail);
    case Outcome::Refused:
        return EntryView::tr("Attempted %1, but refused: %2").arg(who, detail);
    case Outcome::Failed:
        return EntryView::tr("Attempted %1, but failed: %2").arg(who, entry.detail);
    case Outcome::Unknown:
        return EntryView::tr("Started %1. It is unknown whether the cluster applied it.").arg(who);
    case Outcome::Intended:
        return EntryView::tr("Started %1. Not finished.").arg(who);
    }
    return {};
}

/// The audit log stores the English name.
QString frontEndName(const QString& via) {
    if (via == u"window")
        return EntryView::tr("window", "where a change was made");
    return via == u"command line" ? EntryView::tr("command line", "where a change was made") : via;
}

/// "Entry 12 · made from: window · Kafka principal: alice"
QString originOf(const AuditEntry& entry) {
    QStringList parts{EntryView::tr("Entry %1").arg(entry.id)};
    if (entry.undoes != 0)
        parts.append(EntryView::tr("undo of entry %1").arg(entry.undoes));
    if (!entry.via.isEmpty())
        parts.append(EntryView::tr("made from: %1").arg(frontEndName(entry.via)));
    if (!entry.principal.isEmpty())
        parts.append(EntryView::tr("Kafka principal: %1").arg(entry.principal));
    return parts.join(EntryView::tr(", ", "between the parts of a list"));
}

} // namespace

EntryView::EntryView(QWidget* parent)
    : QWidget(parent)
    , m_column(new QVBoxLayout(this)) {
    m_column->setContentsMargins({});
}

void EntryView::show(const AuditEntry& entry) {
    if (m_shown == entry)
        return; // who selects text in it keeps it
    m_shown = entry;
    delete m_content;
    m_content = new QWidget(this);
    auto* column = new QVBoxLayout(m_content);
    column->setContentsMargins({});
    column->setSpacing(8);
    const auto say = [&](const QString& text, theme::Ink ink) {
        auto* label = new widgets::PlainLabel(text, m_content, theme::Face::Text, ink);
        label->setWordWrap(true);
        column->addWidget(label);
    };
    say(sentenceOf(entry), entry.outcome == Outcome::Failed ? theme::Ink::Bad : theme::Ink::Primary);
    say(originOf(entry), theme::Ink::Secondary);
    for (const auto& link : linksOf(entry).mid(0, 2)) {
        const QString text = entry.detail.contains(link) ? tr("Show the message") : tr("Show the original");
        auto* action = widgets::localAction(m_content, text, [this, link] { emit linkChosen(link); });
        column->addWidget((new widgets::Button(action, theme::ButtonKind::Normal, m_content))->small(), 0,
                          Qt::AlignLeading);
    }
    if (const auto values = valuesOf(entry); !values.isEmpty()) {
        auto* grid = new QGridLayout;
        grid->setHorizontalSpacing(20);
        grid->setVerticalSpacing(4);
        int row = 0, column3 = 0;
        for (const auto& head :
             {tr("What"), tr("Before"), entry.outcome == Outcome::Done ? tr("After") : tr("Planned")})
            grid->addWidget(new widgets::PlainLabel(head, m_content, theme::Face::SmallMedium, theme::Ink::Tertiary),
                            row, column3++);
        const auto cell = [&](const QString& text, int at, theme::Ink ink) {
            auto* label = new widgets::PlainLabel(text, m_content, theme::Face::Mono, ink);
            label->setWordWrap(true);
            grid->addWidget(label, row, at, Qt::AlignTop);
        };
        for (const auto& value : values.first(std::min(values.size(), kLinesMax))) {
            ++row;
            cell(value.what, 0, theme::Ink::Primary);
            cell(value.before.isEmpty() ? QStringLiteral("\u2013") : value.before, 1, theme::Ink::Secondary);
            cell(value.after.isEmpty() ? tr("removed") : value.after, 2,
                 value.after.isEmpty() ? theme::Ink::Bad : theme::Ink::Primary);
        }
        for (int i = 0; i < 3; ++i)
            grid->setColumnStretch(i, 1);
        column->addLayout(grid);
        if (values.size() > kLinesMax)
            say(tr("and %n more", nullptr, static_cast<int>(values.size() - kLinesMax)), theme::Ink::Secondary);
    }
    const auto addCommand = [&](const QString& title, const QString& command) {
        if (command.isEmpty())
            return;
        column->addWidget(new widgets::PlainLabel(title, m_content, theme::Face::Small, theme::Ink::Secondary));
        column->addWidget(new widgets::CommandBox(command, m_content));
    };
    addCommand(tr("With the samsa command"), entry.samsaCommand);
    if (entry.command != entry.samsaCommand)
        addCommand(models::changes::isKubectlCommand(entry.command) ? tr("With kubectl")
                   : entry.samsaCommand.isEmpty()                   ? tr("Command-line equivalent")
                                                                    : tr("With Kafka's tools"),
                   entry.command);
    const QString refusal = undoRefusal(entry);
    say(refusal.isEmpty() ? tr("Can be undone unless it has been changed since.") : refusal, theme::Ink::Secondary);
    m_column->addWidget(m_content);
    m_content->setVisible(true);
}

} // namespace ui::audit
