#pragma once
// The editor of a draft's key or value, with its problems and completions.

#include "ui/widgets/code_editor.h"

namespace ui::compose {

class Composer;

class PartEditor : public widgets::CodeEditor {
    Q_OBJECT
public:
    PartEditor(Composer* composer, bool ofKey, QWidget* parent);
    /// It asks only for its minimum height, so that its form scrolls as late as possible.
    [[nodiscard]] QSize sizeHint() const override { return {CodeEditor::sizeHint().width(), minimumHeight()}; }

protected:
    [[nodiscard]] QList<widgets::Completion> completions(const QString& text, int position) const;

private:
    void refresh();
    void takeText();
    void showProblems();
    [[nodiscard]] QString hint() const;

    Composer* m_composer;
    bool m_ofKey;
    quint64 m_draftNumber = 0;
    QString m_draftText;  ///< The draft's text that the editor shows.
    QString m_editorText; ///< The same as the editor returns it, which may have other line ends.
    bool m_isShowing = false;
};

/// It looks like a field of one line, and grows with its text and its problems. Enter adds a line only to JSON, or with
/// Shift, because a line break that slips into a key makes it another key.
class KeyEditor : public PartEditor {
    Q_OBJECT
public:
    KeyEditor(Composer* composer, QWidget* parent);
    void setPreferredWidth(int width);
    [[nodiscard]] QSize sizeHint() const override;
    [[nodiscard]] QSize minimumSizeHint() const override;

protected:
    void keyPressEvent(QKeyEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;

private:
    void fitHeight();

    int m_preferredWidth = 0;
};

} // namespace ui::compose
