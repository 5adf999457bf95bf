#include "ui/changes/move_form.h"

#include "models/maintenance/move_partitions.h"
#include "models/maintenance/quotas.h"
#include "ui/widgets/number_box.h"

#include <QCheckBox>
#include <QComboBox>
#include <QLineEdit>

namespace ui::changes {

MoveForm::MoveForm(const models::maintenance::MovePartitions& wish, const QList<int>& brokers, ChangeFlow* flow,
                   QWidget* near, const std::function<void()>& done)
    : ChangeForm(tr("Move partitions"),
                 wish.topics.isEmpty()     ? tr("For all topics. To move only some, select them on the Topics page.")
                 : wish.topics.size() == 1 ? tr("For %1.").arg(wish.topics.first())
                                           : tr("For %Ln topic(s).", nullptr, static_cast<int>(wish.topics.size())),
                 flow, near) {
    using Goal = models::maintenance::MovePartitions::Goal;
    const QList goals{Goal::OffBroker, Goal::OntoBroker, Goal::ReplicationFactor};
    auto* goal = addChoices(tr("Goal"), {tr("Move everything off a broker"), tr("Give a broker its share")});
    if (!wish.topics.isEmpty())
        goal->addItem(tr("Change the replication factor"));
    goal->setCurrentIndex(static_cast<int>(goals.indexOf(wish.goal)));
    auto* broker = addChoices(tr("Broker"), {});
    for (const int id : brokers)
        broker->addItem(QString::number(id), id);
    auto* factor = new widgets::NumberBox(this);
    factor->setRange(1, std::max(1, static_cast<int>(brokers.size())));
    addField(tr("Replication factor"), factor);
    if (wish.goal == Goal::ReplicationFactor)
        factor->setValue(wish.value);
    else
        broker->setCurrentIndex(std::max(0, broker->findData(wish.value)));
    auto* throttle =
        addLine(tr("Throttle per broker"), tr("no throttle"), models::maintenance::byteRateText(kUsualThrottle));
    auto* replace = new QCheckBox(tr("Replace a lower throttle that is already set"), this);
    addField({}, replace);
    replace->setAccessibleName(replace->text());

    const auto follow = [=, this] {
        const bool byFactor = goals[goal->currentIndex()] == Goal::ReplicationFactor;
        setFieldVisible(broker, !byFactor);
        setFieldVisible(factor, byFactor);
    };
    connect(goal, &QComboBox::currentIndexChanged, this, follow);
    follow();
    const auto read = [=]() -> Outcome {
        auto change = wish;
        change.goal = goals[goal->currentIndex()];
        change.value = change.goal == Goal::ReplicationFactor ? factor->value() : broker->currentData().toInt();
        if (!throttle->text().trimmed().isEmpty())
            change.throttle = TRY(models::maintenance::parseByteRate(throttle->text()));
        change.replaceThrottle = replace->isChecked();
        return change;
    };
    ask(read, done);
}

} // namespace ui::changes
