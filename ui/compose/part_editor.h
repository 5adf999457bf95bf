#pragma once
// The editor of a draft's key or value, with its problems and completions.

#include "ui/widgets/code_editor.h"

namespace ui::compose {

class Composer;

class PartEditor : public widgets::CodeEditor {
    Q_OBJECT
public:
    PartEditor(Composer* composer, bool ofKey, QWidget* parent);

private:
    void refresh();
    void takeText();
    void showProblems();
    [[nodiscard]] QList<widgets::Completion> completions(const QString& text, int position) const;

    Composer* m_composer;
    bool m_ofKey;
    quint64 m_draftNumber = 0;
    QString m_draftText;  ///< The draft's text that the editor shows.
    QString m_editorText; ///< The same as the editor returns it, which may have other line ends.
    bool m_isShowing = false;
};

} // namespace ui::compose
