#include "ui/replay/file_preview.h"

#include "models/base/flag_hints.h"
#include "models/base/format.h"
#include "models/base/future_then.h"

#include <QFileInfo>

namespace ui::replay {

using models::replay::FileFacts;
using models::replay::ReplayControl;

FilePreview::FilePreview(QWidget* parent)
    : PlainLabel({}, parent, theme::Face::Small, theme::Ink::Secondary) {
    setWordWrap(true);
    asFormRow();
    setAccessibleName(tr("File summary"));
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
    setText({});
    setInk(theme::Ink::Secondary);
    if (path.isEmpty())
        setText(tr("JSON, CSV, lines of text, or the export of another tool."));
    else if (!QFileInfo::exists(path))
        setText(tr("There is no such file."));
    if (!QFileInfo(path).isFile())
        return;
    setText(tr("Reading the file…"));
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
        setInk(theme::Ink::Bad);
        setText(models::withoutFlagHints(facts.error().why));
        return;
    }
    QStringList lines{models::replay::describe(*facts)};
    if (facts->messages > 0 && facts->keyless == facts->messages)
        lines.first() += tr(", none with a key");
    else if (facts->keyless > 0)
        lines.first() += tr(", %1 without a key").arg(models::format::count(facts->keyless));
    for (const auto& record : facts->first)
        lines.append(models::replay::describe(record));
    if (facts->messages == 0 && facts->problemCount > 0)
        lines.clear();
    if (facts->problemCount > 0)
        lines.append(tr("Line %1: %2")
                         .arg(models::format::count(facts->problems.first().first),
                              models::withoutFlagHints(facts->problems.first().second)));
    setInk(facts->problemCount > 0 ? theme::Ink::Bad : theme::Ink::Secondary);
    setText(lines.join(u'\n'));
}

} // namespace ui::replay
