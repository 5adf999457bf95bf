#include "ui/groups/cause_card.h"

#include "models/diagnosis/recent_changes.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

namespace ui::groups {

using namespace Qt::StringLiterals;
using models::diagnosis::Finding;
using StepKind = models::diagnosis::NextStep::Kind;

namespace {

/// The message and the keys have a card of their own, with its own buttons.
QString stepButtonText(const Finding& finding) {
    if (advisesUndo(finding))
        return CauseCard::tr("Undo the change\u2026");
    switch (finding.next.kind) {
    case StepKind::None:
    case StepKind::Message:
    case StepKind::Keys:
        break;
    case StepKind::Member:
        return CauseCard::tr("Show the member");
    case StepKind::Topic:
        return finding.partitions.isEmpty() ? QString() : CauseCard::tr("Open the topic");
    case StepKind::AddPartitions:
        return finding.partitions.isEmpty() ? QString() : CauseCard::tr("Show the topic's partitions");
    case StepKind::Transaction:
        return CauseCard::tr("Show the transaction");
    case StepKind::Broker:
        return finding.broker < 0 ? CauseCard::tr("Show brokers") : CauseCard::tr("Show broker %1").arg(finding.broker);
    case StepKind::Quota:
        return CauseCard::tr("Show quotas");
    }
    return {};
}

} // namespace

shell::Location placeOfStep(const QString& cluster, const Finding& finding) {
    switch (finding.next.kind) {
    case StepKind::Topic:
    case StepKind::AddPartitions:
        return {cluster, u"partitions"_s, finding.partitions.value(0).topic, {}};
    case StepKind::Transaction:
        return {cluster, u"transactions"_s, {}, {{u"filter"_s, finding.transactionalId}}};
    case StepKind::Broker:
        if (finding.broker < 0)
            return {cluster, u"brokers"_s, {}, {}};
        return {cluster, u"brokers"_s, {}, {{u"selected"_s, QString::number(finding.broker)}}};
    case StepKind::Quota:
        return {cluster, u"quotas"_s, {}, {}};
    default:
        return {};
    }
}

CauseCard::CauseCard(QWidget* parent)
    : Card(tr("Why"), {}, parent)
    , m_column(new QVBoxLayout) {
    setAccessibleName(tr("Diagnosis"));
    m_column->setSpacing(theme::kGap);
    body()->setContentsMargins(14, 7, 14, 12);
    body()->addLayout(m_column);
    body()->addStretch(1);
}

void CauseCard::addRow() {
    const auto addLabel = [this](theme::Face face, theme::Ink ink) {
        auto* label = new widgets::PlainLabel({}, this, face, ink);
        label->setWordWrap(true);
        m_column->addWidget(label);
        return label;
    };
    auto* action = widgets::localAction(this, tr("Next step"), [this, index = m_rows.size()] {
        if (index < m_findings.size())
            emit stepChosen(Finding(m_findings[index]));
    });
    const Row row{addLabel(theme::Face::Medium, theme::Ink::Primary),
                  addLabel(theme::Face::Text, theme::Ink::Secondary), addLabel(theme::Face::Text, theme::Ink::Primary),
                  new widgets::Button(action, theme::ButtonKind::Normal, this)};
    m_column->addWidget(row.button, 0, Qt::AlignLeading);
    m_rows.append(row);
}

void CauseCard::showFindings(const QList<Finding>& findings, const QString& headline) {
    m_findings = findings;
    while (m_rows.size() < m_findings.size())
        addRow();
    bool saysSomething = false;
    const auto say = [&saysSomething](widgets::PlainLabel* label, const QString& text) {
        label->setText(text);
        label->setVisible(!text.isEmpty());
        saysSomething = saysSomething || !text.isEmpty();
    };
    QStringList steps;
    for (qsizetype i = 0; i < m_rows.size(); ++i) {
        const Finding finding = m_findings.value(i);
        const Row& row = m_rows[i];
        say(row.sentence, finding.sentence == headline ? QString() : finding.sentence);
        say(row.evidence, finding.evidence);
        const bool isRepeated = !finding.next.text.isEmpty() && steps.contains(finding.next.text);
        steps.append(finding.next.text);
        const bool isWatching = finding.next.command.contains(u"--watch"); // The window does that anyway.
        say(row.step, isRepeated || isWatching ? QString() : finding.next.text);
        const QString button = isRepeated ? QString() : stepButtonText(finding);
        row.button->setVisible(!button.isEmpty());
        if (!button.isEmpty())
            row.button->action()->setText(button);
    }
    setVisible(saysSomething);
}

} // namespace ui::groups
