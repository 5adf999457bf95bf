#pragma once
// A box for whatever describes a connection (models/connections/connection_text.h), typed, pasted or dropped as a file.

#include <QPlainTextEdit>

namespace ui::connections {

class PasteBox : public QPlainTextEdit {
    Q_OBJECT
public:
    explicit PasteBox(QWidget* parent);

    /// Asks for a file, and takes its text.
    void chooseFile();

signals:
    void pasted();    ///< The box got a whole text, from the clipboard or from a file.
    void typed();     ///< A key changed the text.
    void submitted(); ///< Enter was pressed. Shift+Enter starts a new line.
    void failed(const QString& sentence);

protected:
    void insertFromMimeData(const QMimeData* source) override;
    void dropEvent(QDropEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;

private:
    void readFile(const QString& path);
};

} // namespace ui::connections
