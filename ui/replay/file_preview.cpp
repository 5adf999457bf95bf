#include "ui/replay/file_preview.h"

#include "models/base/flag_hints.h"
#include "models/base/format.h"
#include "models/base/future_then.h"
#include "models/serdes/decode.h"
#include "ui/widgets/label.h"
#include "ui/widgets/plain_table_view.h"

#include <QBoxLayout>
#include <QFileInfo>
#include <QHeaderView>

namespace ui::replay {

using namespace Qt::StringLiterals;
using models::replay::FileFacts;
using models::replay::ReplayControl;

namespace {

models::PlainCell previewCell(const std::optional<QByteArray>& bytes) {
    constexpr qsizetype kBytesShown = 480;
    return {bytes ? models::serdes::safeText(bytes->left(kBytesShown)) : u"null"_s};
}

} // namespace

FilePreview::FilePreview(QWidget* parent)
    : QWidget(parent)
    , m_summary(new widgets::PlainLabel({}, this, theme::Face::Small, theme::Ink::Secondary))
    , m_table(new widgets::PlainTableView(
          tr("First messages"), {{{u"number"_s, u"#"_s, true}, {u"key"_s, tr("Key")}, {u"value"_s, tr("Value")}}},
          {{u"number"_s, 48}, {u"key"_s, 100}, {u"value"_s, 160}}, u"value"_s, this)) {
    m_summary->setWordWrap(true);
    m_summary->asFormRow();
    m_summary->setAccessibleName(tr("File summary"));
    m_table->setSortingEnabled(false);
    m_table->setCellStyle([](const QModelIndex&) { return widgets::CellStyle{.face = theme::Face::Mono}; });
    auto* column = new QVBoxLayout(this);
    column->setContentsMargins({});
    column->setSpacing(theme::kGap);
    column->addWidget(m_summary);
    column->addWidget(m_table);
    look({}, {});
}

FilePreview::~FilePreview() {
    stop();
}

void FilePreview::stop() {
    if (m_control)
        m_control->stop();
    m_control.reset();
}

void FilePreview::look(const QString& path, const models::formats::ImportOptions& options) {
    stop();
    const quint64 number = ++m_request;
    showMessages({});
    m_summary->setText({});
    m_summary->setInk(theme::Ink::Secondary);
    if (path.isEmpty())
        m_summary->setText(tr("JSON, CSV, lines of text, or the export of another tool."));
    else if (!QFileInfo::exists(path))
        m_summary->setText(tr("There is no such file."));
    if (!QFileInfo(path).isFile())
        return;
    m_summary->setText(tr("Reading the file…"));
    m_control = std::make_shared<ReplayControl>();
    models::task::then(models::replay::inspectFileAsync(path, options, m_control), this,
                       [this, number](const models::Result<FileFacts>& facts) {
                           if (number == m_request)
                               tell(facts);
                       });
}

void FilePreview::tell(const models::Result<FileFacts>& facts) {
    m_control.reset();
    if (!facts) {
        m_summary->setInk(theme::Ink::Bad);
        m_summary->setText(models::withoutFlagHints(facts.error().why));
        return;
    }
    QStringList lines{models::replay::describe(*facts)};
    if (facts->messages > 0 && facts->keyless == facts->messages)
        lines.first() += tr(", none with a key");
    else if (facts->keyless > 0)
        lines.first() += tr(", %1 without a key").arg(models::format::count(facts->keyless));
    if (facts->messages == 0 && facts->problemCount > 0)
        lines.clear();
    if (facts->problemCount > 0)
        lines.append(tr("Line %1: %2")
                         .arg(models::format::count(facts->problems.first().first),
                              models::withoutFlagHints(facts->problems.first().second)));
    m_summary->setInk(facts->problemCount > 0 ? theme::Ink::Bad : theme::Ink::Secondary);
    m_summary->setText(lines.join(u'\n'));
    showMessages(facts->first);
}

void FilePreview::showMessages(const QList<models::client::Record>& records) {
    models::PlainTable table;
    for (const auto& record : records) {
        const models::PlainCell number = models::countCell(table.rows.size() + 1);
        table.rows.append(models::PlainRow{number.text, {number, previewCell(record.key), previewCell(record.value)}});
    }
    m_table->setRows(table);
    m_table->setVisible(!records.isEmpty());
    m_table->setFixedHeight(m_table->horizontalHeader()->sizeHint().height() + theme::kGap +
                            static_cast<int>(records.size()) * theme::of(this).rowHeight());
}

} // namespace ui::replay
