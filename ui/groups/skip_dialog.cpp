#include "ui/groups/skip_dialog.h"

#include "models/base/failure_names.h"
#include "models/base/format.h"
#include "models/changes/cluster_reads.h"
#include "models/deadletters/dead_letter_topics.h"
#include "models/groups/group_table_model.h"
#include "models/session/cluster_session.h"
#include "ui/groups/sample_pause.h"
#include "ui/widgets/button.h"
#include "ui/widgets/label.h"

#include <QCheckBox>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ui::groups {

namespace {

QString usualDeadLetterTopic(const models::session::ClusterSession& session, const QString& topic) {
    const QString existing =
        session.topics() ? models::deadletters::failureTopicsOf(*session.topics().data, topic).value(0) : QString();
    return models::isDeadLetterTopicOf(existing, topic) ? existing : topic + QStringLiteral(".DLT");
}

QStringList runningMembers(const models::session::ClusterSession& session, const QString& name) {
    QStringList members;
    if (const auto* group = session.groups() ? session.groups()->find(name) : nullptr)
        for (const auto& member : group->members)
            members.append(SkipDialog::tr("%1 on %2").arg(member.clientId, models::groups::hostText(member.host)));
    return members;
}

} // namespace

SkipDialog::SkipDialog(models::session::ClusterSession* session, const models::deadletters::SkipMessage& skip,
                       changes::ChangeFlow* flow, QAction* pauseSample, QWidget* near)
    : ChangeForm(tr("Skip the message"),
                 tr("%1 will continue after offset %2 in partition %3 of %4. The message stays in the topic.")
                     .arg(skip.group, models::format::count(skip.offset), QString::number(skip.partition.partition),
                          skip.partition.topic),
                 flow, near) {
    auto* copies = new QCheckBox(tr("Copy it first, so that it can be sent again"), this);
    copies->setChecked(true);
    body()->insertWidget(0, copies);
    auto* target = addLine(tr("Dead-letter topic"), {}, usualDeadLetterTopic(*session, skip.partition.topic));
    connect(copies, &QCheckBox::toggled, target, &QWidget::setEnabled);

    auto* running = new widgets::PlainLabel({}, this);
    running->setWordWrap(true);
    body()->addWidget(running);
    const auto follow = [session, running, name = skip.group] {
        const QStringList members = runningMembers(*session, name);
        running->setInk(members.isEmpty() ? theme::Ink::Secondary : theme::Ink::Warn);
        running->setText(
            members.isEmpty()
                ? tr("Keep the group's consumers stopped until the message has been skipped.")
                : tr("Stop the group's consumers first, because Kafka moves an offset only while the group "
                     "has no members. Still running: %1.")
                      .arg(models::changes::someOf(members)));
    };
    connect(session, &models::session::ClusterSession::groupsChanged, this, follow);
    follow();
    if (pauseSample != nullptr) {
        auto* pause = new widgets::Button(pauseSample, theme::ButtonKind::Normal, this);
        body()->addWidget(pause);
        const auto offerPause = [this, pause, pauseSample, name = skip.group] {
            const bool helps = pauseSample->property(kGroupThatStops).toString() == name;
            if (!helps && pause->hasFocus())
                setFocus();
            pause->setVisible(helps);
        };
        connect(pauseSample, &QAction::changed, this, offerPause);
        offerPause();
    }
    ask([session, skip, copies, target]() -> Outcome {
        if (!runningMembers(*session, skip.group).isEmpty())
            return wrong(tr("The group still has members. A consumer that was killed remains a member until its "
                            "session times out."));
        auto change = skip;
        change.deadLetterTopic = copies->isChecked() ? target->text().trimmed() : QString();
        if (copies->isChecked() && change.deadLetterTopic.isEmpty())
            return wrong(tr("Enter the name of a dead-letter topic, or skip the message without a copy."));
        return change;
    });
}

} // namespace ui::groups
