#include "ui/query/topic_picker.h"

#include "ui/widgets/button.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"

#include <QBoxLayout>
#include <QCoreApplication>
#include <QListWidget>

namespace ui::query {
namespace {

struct TopicPicker {
    Q_DECLARE_TR_FUNCTIONS(TopicPicker)
};

QStringList checkedIn(const QListWidget* list) {
    QStringList names;
    for (int row = 0; row < list->count(); ++row)
        if (list->item(row)->checkState() == Qt::Checked)
            names.append(list->item(row)->text());
    return names;
}

} // namespace

void pickTopics(const QString& own, const QStringList& all, const QStringList& chosen, QWidget* near,
                const std::function<void(const QStringList&)>& picked) {
    auto* dialog = new widgets::Dialog(
        TopicPicker::tr("Search more topics"),
        TopicPicker::tr("Results from these topics and from %1 are listed together, by time.").arg(own), near);
    dialog->setPanelSize({560, 520});
    auto* top = new QHBoxLayout;
    auto* filter = new widgets::SearchField(TopicPicker::tr("Filter topics"), dialog, {});
    top->addWidget(filter, 1);
    dialog->body()->addLayout(top);
    auto* list = new QListWidget(dialog);
    list->setAccessibleName(TopicPicker::tr("Topics to search"));
    list->setUniformItemSizes(true);
    list->setTextElideMode(Qt::ElideMiddle);
    list->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    QStringList names = chosen + all; // one that was deleted can still be unchecked
    names.removeDuplicates();
    names.removeAll(own);
    for (const auto& name : std::as_const(names))
        (new QListWidgetItem(name, list))->setCheckState(chosen.contains(name) ? Qt::Checked : Qt::Unchecked);
    dialog->body()->addWidget(list, 1);

    dialog->addChoice(TopicPicker::tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* use =
        dialog->addChoice(TopicPicker::tr("Use these topics"), theme::ButtonKind::Primary, [dialog, list, picked] {
            picked(checkedIn(list));
            dialog->dismiss();
        });
    const auto count = [dialog, list, use] {
        const auto checked = static_cast<int>(checkedIn(list).size());
        use->setEnabled(checked <= kSearchedTopicsMax);
        dialog->setFooterText(use->isEnabled() ? TopicPicker::tr("%L1 selected").arg(checked)
                                               : TopicPicker::tr("Select at most %1 topics").arg(kSearchedTopicsMax));
    };
    QWidget* previous = filter;
    for (const auto& [text, state] :
         {std::pair{TopicPicker::tr("Select all"), Qt::Checked}, {TopicPicker::tr("Select none"), Qt::Unchecked}}) {
        auto* action = widgets::localAction(dialog, text, [list, count, state = state] {
            const QSignalBlocker once(list);
            for (int row = 0; row < list->count(); ++row)
                if (!list->isRowHidden(row))
                    list->item(row)->setCheckState(state);
            count();
        });
        auto* button = new widgets::Button(action, theme::ButtonKind::Quiet, dialog);
        top->addWidget(button);
        QWidget::setTabOrder(std::exchange(previous, button), button);
    }
    // A press on the name; the box handles its own.
    QObject::connect(list, &QListWidget::itemPressed, list, [](QListWidgetItem* item) {
        item->setCheckState(item->checkState() == Qt::Checked ? Qt::Unchecked : Qt::Checked);
    });
    QObject::connect(list, &QListWidget::itemChanged, dialog, count);
    QObject::connect(filter, &QLineEdit::textChanged, list, [list](const QString& text) {
        for (int row = 0; row < list->count(); ++row)
            list->setRowHidden(row, !list->item(row)->text().contains(text.trimmed(), Qt::CaseInsensitive));
    });
    QObject::connect(filter, &widgets::SearchField::leftDown, list, [list] {
        int first = 0;
        while (first < list->count() && list->isRowHidden(first))
            ++first;
        list->setCurrentRow(first);
        list->setFocus();
    });
    count();
    dialog->open();
    filter->setFocus();
}

} // namespace ui::query
