#include "ui/topics/topic_forms.h"

#include "models/base/moment.h"
#include "models/changes/batch_change.h"
#include "models/topics/alter_config.h"
#include "models/topics/create_topic.h"
#include "models/topics/delete_records.h"
#include "models/topics/setting_guide.h"
#include "models/topics/typed_number.h"
#include "ui/changes/change_form.h"
#include "ui/widgets/label.h"
#include "ui/widgets/number_box.h"

#include <QComboBox>
#include <QLineEdit>
#include <QVBoxLayout>

namespace ui::topics {

using namespace Qt::StringLiterals;

using changes::ChangeForm;

namespace {

struct FormText {
    Q_DECLARE_TR_FUNCTIONS(FormText)
};

QString subjectOf(const QStringList& topics) {
    return topics.size() == 1 ? topics.first() : FormText::tr("%Ln topic(s)", nullptr, static_cast<int>(topics.size()));
}

} // namespace

void askForPurge(const QStringList& topics, int partitions, changes::ChangeFlow* flow, QWidget* near) {
    enum Range { All, BeforeTime, BeforeOffset };
    auto* form =
        new ChangeForm(FormText::tr("Purge messages"),
                       FormText::tr("Deletes the oldest messages of %1. Settings and committed offsets are kept.")
                           .arg(subjectOf(topics)),
                       flow, near);
    auto* range = form->addChoices(FormText::tr("Delete"),
                                   {FormText::tr("All messages"), FormText::tr("Messages before a time")});
    if (topics.size() == 1)
        range->addItem(FormText::tr("Messages before an offset"));
    auto* time = form->addLine(FormText::tr("Time"), FormText::tr("yesterday 14:00, 2 h ago"));
    auto* partition = new widgets::NumberBox(form);
    partition->setRange(0, std::max(0, partitions - 1));
    form->addField(FormText::tr("Partition"), partition);
    auto* offset = form->addLine(FormText::tr("Offset"), FormText::tr("the first one to keep"));
    const auto follow = [=] {
        form->setFieldVisible(time, range->currentIndex() == BeforeTime);
        form->setFieldVisible(partition, range->currentIndex() == BeforeOffset);
        form->setFieldVisible(offset, range->currentIndex() == BeforeOffset);
    };
    range->setCurrentIndex(BeforeTime); // all messages have a command of their own
    QObject::connect(range, &QComboBox::currentIndexChanged, form, follow);
    follow();
    form->ask([=]() -> ChangeForm::Outcome {
        using models::topics::DeleteRecords;
        if (range->currentIndex() == BeforeOffset) {
            const auto typed = models::topics::typedNumber(offset->text().trimmed(), QLocale());
            const qint64 first = typed ? typed->times(1).value_or(-1) : -1;
            if (first < 0)
                return ChangeForm::wrong(FormText::tr("Enter the offset as a whole number."));
            return DeleteRecords{topics.first(), {{{topics.first(), partition->value()}, first}}};
        }
        std::optional<qint64> beforeMs;
        if (range->currentIndex() == BeforeTime)
            beforeMs = TRY(models::parseMoment(time->text()));
        QList<models::operations::Change> all;
        for (const auto& topic : topics)
            all.append(DeleteRecords{topic, {}, beforeMs});
        return models::changes::makeBatch(all);
    });
    time->setFocus();
}

void askForSetting(const QStringList& topics, changes::ChangeFlow* flow, QWidget* near) {
    auto* form = new ChangeForm(
        FormText::tr("Change a setting"),
        FormText::tr("For %1. Choose a setting, or enter the name of any other.").arg(subjectOf(topics)), flow, near);
    auto* name =
        form->addChoices(FormText::tr("Setting"),
                         {u"retention.ms"_s, u"retention.bytes"_s, u"cleanup.policy"_s, u"min.insync.replicas"_s,
                          u"max.message.bytes"_s, u"compression.type"_s, u"segment.ms"_s, u"segment.bytes"_s});
    name->setEditable(true);
    name->setInsertPolicy(QComboBox::NoInsert);
    name->lineEdit()->setAccessibleName(name->accessibleName());
    auto* value = form->addLine(FormText::tr("Value"), FormText::tr("the cluster's default"));
    auto* meaning = (new widgets::PlainLabel({}, form, theme::Face::Small, theme::Ink::Secondary))->lines(2);
    form->body()->addWidget(meaning);
    const auto follow = [=] { meaning->setText(models::topics::settingGuide(name->currentText().trimmed()).meaning); };
    QObject::connect(name, &QComboBox::currentTextChanged, form, follow);
    follow();
    form->ask([=]() -> ChangeForm::Outcome {
        using models::client::ConfigChange;
        ConfigChange change{ConfigChange::Op::Reset, name->currentText().trimmed(), {}};
        if (change.name.isEmpty())
            return ChangeForm::wrong(FormText::tr("Enter the name of a setting."));
        if (!value->text().trimmed().isEmpty()) {
            const auto parsed = models::topics::settingValueWithUnit(change.name, value->text());
            if (!parsed)
                return ChangeForm::wrong(parsed.error());
            change = {ConfigChange::Op::Set, change.name, *parsed};
        }
        QList<models::operations::Change> all;
        for (const auto& topic : topics)
            all.append(models::topics::AlterConfig{{models::client::ResourceKind::Topic, topic}, {change}});
        return models::changes::makeBatch(all);
    });
    value->setFocus();
}

void askForClone(const QString& topic, changes::ChangeFlow* flow, QWidget* near) {
    auto* form = new ChangeForm(
        FormText::tr("Clone topic"),
        FormText::tr("Creates an empty topic with the partition count, replication factor and settings of %1.")
            .arg(topic),
        flow, near);
    auto* name = form->addLine(FormText::tr("Name"), {}, topic + u"-copy"_s);
    form->ask([=]() -> ChangeForm::Outcome {
        return models::topics::CreateTopic{{name->text().trimmed(), -1, -1, {}}, topic};
    });
}

} // namespace ui::topics
