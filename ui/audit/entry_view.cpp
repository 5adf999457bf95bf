#include "ui/audit/entry_view.h"

#include "models/changes/operator_check.h"
#include "ui/audit/wording.h"
#include "ui/widgets/button.h"
#include "ui/widgets/card.h"
#include "ui/widgets/command_box.h"
#include "ui/widgets/label.h"

#include <QVBoxLayout>

namespace ui::audit {

using models::audit::AuditEntry;
using models::audit::Outcome;
using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype kLinesMax = 100; ///< An export has them all.
constexpr qsizetype kSentenceCharactersMax = 300;

QString beforeAndAfter(const models::audit::ValueLine& value) {
    if (value.before.isEmpty())
        return value.after;
    return EntryView::tr("%1 \u2192 %2", "before, after")
        .arg(value.before, value.after.isEmpty() ? EntryView::tr("removed") : value.after);
}

/// The entry's fields in English, as the log stores them. Its commands are shown separately.
QString storedRecordOf(const AuditEntry& entry) {
    QStringList lines;
    const auto add = [&lines](const QString& name, const QString& value) {
        const QStringList parts = value.split(u'\n', Qt::SkipEmptyParts);
        for (const auto& part : parts.mid(0, kLinesMax))
            lines.append(name + u": "_s + part);
        if (parts.size() > kLinesMax)
            lines.append(name + u": \u2026"_s);
    };
    add(u"id"_s, QString::number(entry.id));
    add(u"time"_s, models::format::dateTime(entry.startedMs));
    add(u"cluster"_s, entry.clusterName);
    add(u"kind"_s, entry.kind);
    add(u"target"_s, entry.target);
    add(u"user"_s, entry.actor);
    add(u"principal"_s, entry.principal);
    add(u"via"_s, entry.via);
    add(u"outcome"_s, toString(entry.outcome));
    add(u"detail"_s, detailText(entry));
    add(u"before"_s, entry.before);
    add(u"after"_s, entry.after);
    add(u"undoes"_s, entry.undoes != 0 ? QString::number(entry.undoes) : QString());
    add(u"undoneBy"_s, entry.undoneBy != 0 ? QString::number(entry.undoneBy) : QString());
    return lines.join(u'\n');
}

} // namespace

EntryView::EntryView(QWidget* parent)
    : QWidget(parent)
    , m_column(new QVBoxLayout(this)) {
    m_column->setContentsMargins({});
}

void EntryView::addText(const QString& text, theme::Face face, theme::Ink ink) {
    if (text.isEmpty())
        return;
    auto* label = new widgets::PlainLabel(text, m_content, face, ink);
    label->setWordWrap(true);
    m_content->layout()->addWidget(label);
}

void EntryView::addHeading(const QString& title) {
    m_content->layout()->addWidget(widgets::hairline(m_content));
    addText(title, theme::Face::SmallMedium, theme::Ink::Secondary);
}

void EntryView::addValues(const AuditEntry& entry) {
    const auto values = Wording::valuesOf(entry);
    if (values.isEmpty())
        return;
    addHeading(isApplied(entry.outcome) ? tr("What changed") : tr("What was planned"));
    QStringList lines;
    for (const auto& value : values.mid(0, kLinesMax))
        lines.append(value.what.isEmpty() ? beforeAndAfter(value)
                                          : tr("%1: %2", "name, value").arg(value.what, beforeAndAfter(value)));
    if (values.size() > kLinesMax)
        lines.append(tr("and %n more", nullptr, static_cast<int>(values.size() - kLinesMax)));
    addText(lines.join(u'\n'));
}

void EntryView::addCommand(const QString& title, const QString& command) {
    if (command.isEmpty())
        return;
    addHeading(title);
    m_content->layout()->addWidget(new widgets::CommandBox(command, m_content));
}

void EntryView::addRecord(const AuditEntry& entry) {
    auto* record = new widgets::PlainLabel(storedRecordOf(entry), m_content, theme::Face::Mono, theme::Ink::Secondary);
    record->setWordWrap(true);
    record->hide();
    auto* toggle =
        widgets::localAction(m_content, tr("Stored record"), [record] { record->setVisible(record->isHidden()); });
    auto* button = (new widgets::Button(toggle, theme::ButtonKind::Quiet, m_content))->small();
    m_content->layout()->addWidget(button);
    m_content->layout()->setAlignment(button, Qt::AlignLeading);
    m_content->layout()->addWidget(record);
}

void EntryView::show(const AuditEntry& entry) {
    if (m_shown == entry)
        return;
    m_shown = entry;
    delete m_content;
    m_content = new QWidget(this);
    auto* column = new QVBoxLayout(m_content);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);

    const QString sentence = Wording::sentenceOf(entry);
    addText(sentence.size() > kSentenceCharactersMax ? sentence.left(kSentenceCharactersMax) + u'\u2026' : sentence,
            theme::Face::Strong);
    addText(Wording::originOf(entry), theme::Face::Text, theme::Ink::Secondary);
    addText(Wording::resultOf(entry), theme::Face::Text,
            entry.outcome == Outcome::Failed ? theme::Ink::Bad : theme::Ink::Primary);
    if (isApplied(entry.outcome))
        addText(undoRefusal(entry), theme::Face::Text, theme::Ink::Secondary);
    for (const auto& link : linksOf(entry).mid(0, 2)) {
        const QString text = entry.detail.contains(link) ? tr("Show the message") : tr("Show the original");
        auto* action = widgets::localAction(m_content, text, [this, link] { emit linkChosen(link); });
        column->addWidget((new widgets::Button(action, theme::ButtonKind::Normal, m_content))->small(), 0,
                          Qt::AlignLeading);
    }
    addValues(entry);
    addCommand(tr("The same with samsa"), entry.samsaCommand);
    if (models::changes::isKubectlCommand(entry.command))
        addCommand(tr("The same with kubectl"), entry.command);
    else if (entry.command != entry.samsaCommand)
        addCommand(entry.samsaCommand.isEmpty() ? tr("The same on the command line")
                                                : tr("The same with Kafka's tools"),
                   entry.command);
    addRecord(entry);
    m_column->addWidget(m_content);
    m_content->setVisible(true);
}

} // namespace ui::audit
