#include "ui/messages/export_dialog.h"

#include "models/base/format.h"
#include "ui/widgets/button.h"
#include "ui/widgets/column_menu.h"
#include "ui/widgets/dialog.h"
#include "ui/widgets/fields.h"
#include "ui/widgets/label.h"
#include "ui/widgets/many.h"

#include <QCheckBox>
#include <QFormLayout>
#include <QListWidget>

namespace ui::messages {

using models::messages::ExportFormat;
using models::messages::TableFormat;

namespace {

class ExportDialog {
    Q_DECLARE_TR_FUNCTIONS(ExportDialog)
public:
    struct Choice {
        QString name, suffix, note;
        decltype(ExportOrder::format) format;
    };
    static QList<Choice> formats() {
        const QString csv = QStringLiteral("csv"), lines = QStringLiteral("ndjson");
        const QString whole = tr("The file holds whole messages with all their fields, and Import can read it.");
        return {{tr("CSV for spreadsheets"), csv,
                 tr("The file holds the decoded columns. An apostrophe keeps formulas, long numbers and leading zeros "
                    "as text."),
                 TableFormat::Spreadsheet},
                {tr("JSON lines with the chosen columns"), lines,
                 tr("The file holds one object for each message, with exact values."), TableFormat::JsonLines},
                {tr("JSON lines, as printed by samsa search"), lines, whole, ExportFormat::JsonLines},
                {tr("JSON lines with bytes and decoded values"), lines, whole, ExportFormat::DecodedLines},
                {tr("CSV with bytes, safe for spreadsheets"), csv, whole, ExportFormat::Csv},
                {tr("CSV with bytes, exact"), csv, whole, ExportFormat::ExactCsv}};
    }
};

} // namespace

widgets::Dialog* openExportDialog(const ExportOffer& offer, QWidget* near,
                                  const std::function<void(const ExportOrder&)>& start) {
    auto* dialog = new widgets::Dialog(ExportDialog::tr("Export messages"), offer.description.left(400), near);
    dialog->setPanelSize({600, 580});
    auto* form = widgets::formLayout();
    dialog->body()->addLayout(form);
    auto* rows = new QComboBox(dialog);
    rows->setAccessibleName(ExportDialog::tr("Rows"));
    rows->addItem(offer.listedText);
    if (const auto count = offer.selected.records.size(); count > 0)
        rows->addItem(ExportDialog::tr("%1 selected message(s)", nullptr, widgets::many(count))
                          .arg(models::format::count(count)));
    rows->setCurrentIndex(offer.selected.records.size() > 1 || (offer.notLoaded > 0 && rows->count() > 1) ? 1 : 0);
    form->addRow(ExportDialog::tr("Rows"), rows);
    const auto formats = ExportDialog::formats();
    auto* kinds = new QComboBox(dialog);
    kinds->setAccessibleName(ExportDialog::tr("Format"));
    for (const auto& choice : formats)
        kinds->addItem(choice.name);
    form->addRow(ExportDialog::tr("Format"), kinds);
    auto* note = (new widgets::PlainLabel({}, dialog, theme::Face::Small, theme::Ink::Secondary))->lines(2);
    form->addRow(QString(), note);
    auto* columns = new QListWidget(dialog);
    columns->setAccessibleName(ExportDialog::tr("Columns"));
    for (const auto& [column, shown] : offer.columns)
        (new QListWidgetItem(column.title, columns))->setCheckState(shown ? Qt::Checked : Qt::Unchecked);
    form->addRow(ExportDialog::tr("Columns"), columns);

    const QString fields = offer.maskedFields.join(QStringLiteral(", "));
    auto* masking = new QHBoxLayout;
    QCheckBox* applyMasks = nullptr;
    if (offer.liftedMasks) {
        applyMasks = new QCheckBox(
            ExportDialog::tr("Mask %n field(s)", nullptr, static_cast<int>(offer.maskedFields.size())), dialog);
        applyMasks->setToolTip(fields.toHtmlEscaped());
        applyMasks->setChecked(true);
        masking->addWidget(applyMasks, 1);
    } else {
        const QString text =
            fields.isEmpty() ? ExportDialog::tr("No field is masked.") : ExportDialog::tr("Masked: %1").arg(fields);
        masking->addWidget((new widgets::PlainLabel(text, dialog))->shrinkable(), 1);
    }
    if (offer.editRules) {
        auto* edit = widgets::localAction(dialog, ExportDialog::tr("Masking rules…"), [dialog, edit = offer.editRules] {
            dialog->dismiss();
            edit();
        });
        masking->addWidget(new widgets::Button(edit, theme::ButtonKind::Quiet, dialog));
    }
    form->addRow(ExportDialog::tr("Masking"), masking);

    const auto chosenColumns = [columns, offered = offer.columns] {
        QList<models::messages::Column> chosen;
        for (int row = 0; row < columns->count(); ++row)
            if (columns->item(row)->checkState() == Qt::Checked)
                chosen.append(offered[row].first);
        return chosen;
    };
    dialog->addChoice(ExportDialog::tr("Cancel"), theme::ButtonKind::Quiet, [dialog] { dialog->dismiss(); });
    auto* go = dialog->addChoice(ExportDialog::tr("Export…"), theme::ButtonKind::Primary, [=] {
        const auto& choice = formats[kinds->currentIndex()];
        const bool selectedOnly = rows->currentIndex() == 1;
        ExportOrder order{selectedOnly ? offer.selected : offer.listed, chosenColumns(), choice.format};
        order.notLoaded = selectedOnly ? offer.notLoaded : 0;
        if (applyMasks != nullptr && applyMasks->isChecked())
            order.masks = offer.liftedMasks;
        order.hasOriginals = applyMasks != nullptr && !order.masks;
        const auto begin = start;
        const QPointer alive(dialog);
        const auto where = widgets::promptForExportFile(near, ExportDialog::tr("Export messages"),
                                                        order.rows.topics.first().name + u'.' + choice.suffix,
                                                        {{choice.name, choice.suffix}});
        if (!where || alive == nullptr || alive->isHidden()) // The page closes the dialog when its masks change.
            return;
        order.path = where->first;
        alive->dismiss();
        begin(order);
    });
    const auto update = [=] {
        const auto& choice = formats[kinds->currentIndex()];
        const bool isTable = std::holds_alternative<TableFormat>(choice.format);
        note->setText(choice.note);
        columns->setEnabled(isTable);
        go->setEnabled(!isTable || !chosenColumns().isEmpty());
        dialog->setFooterText(go->isEnabled() ? QString() : ExportDialog::tr("Select at least one column."));
    };
    QObject::connect(kinds, &QComboBox::currentIndexChanged, dialog, update);
    QObject::connect(columns, &QListWidget::itemChanged, dialog, update);
    update();
    dialog->open();
    return dialog;
}

} // namespace ui::messages
