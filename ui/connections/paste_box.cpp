#include "ui/connections/paste_box.h"

#include "models/base/file_text.h"
#include "models/base/task.h"

#include <QFileDialog>
#include <QMimeData>

namespace ui::connections {

PasteBox::PasteBox(QWidget* parent)
    : QPlainTextEdit(parent) {
    setAccessibleName(tr("Paste anything"));
    setPlaceholderText(
        tr("Paste an address or a connection string, or drop a client.properties, application.yml or .env file."));
    setTabChangesFocus(true);
}

void PasteBox::chooseFile() {
    auto* dialog = new QFileDialog(window(), tr("Client settings"), QDir::homePath());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setFileMode(QFileDialog::ExistingFile);
    connect(dialog, &QFileDialog::fileSelected, this, &PasteBox::readFile);
    dialog->open();
}

void PasteBox::readFile(const QString& path) {
    const auto read = [path]() -> std::optional<QString> {
        constexpr qint64 kSettingsBytesMax = 1 << 20;
        QFile file(path);
        if (!QFileInfo(path).isFile() || file.size() > kSettingsBytesMax || !file.open(QIODevice::ReadOnly))
            return std::nullopt;
        return models::decodeSettingsFile(file.read(kSettingsBytesMax));
    };
    models::task::run(this, read, [this, path](const std::optional<QString>& text) {
        if (!text) {
            emit failed(tr("%1 cannot be read as a file of client settings.").arg(QFileInfo(path).fileName()));
            return;
        }
        setPlainText(*text);
        emit pasted();
    });
}

void PasteBox::insertFromMimeData(const QMimeData* source) {
    if (const QUrl url = source->urls().value(0); url.isLocalFile()) {
        readFile(url.toLocalFile());
        return;
    }
    QPlainTextEdit::insertFromMimeData(source);
    emit pasted();
}

void PasteBox::dropEvent(QDropEvent* event) {
    QPlainTextEdit::dropEvent(event);
    if (event->source() != viewport())
        event->setDropAction(Qt::CopyAction); // A file manager would delete a file that was moved.
}

void PasteBox::keyPressEvent(QKeyEvent* event) {
    const bool isEnter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (isEnter && !event->modifiers().testFlag(Qt::ShiftModifier)) {
        event->ignore(); // A dialog around the box then presses its primary button.
        emit submitted();
        return;
    }
    const QString before = toPlainText();
    QPlainTextEdit::keyPressEvent(event);
    if (!event->matches(QKeySequence::Paste) && toPlainText() != before)
        emit typed();
}

} // namespace ui::connections
