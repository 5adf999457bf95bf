#pragma once
// What a draft carries: a value with its format and its editor, or else a tombstone.

#include "ui/compose/open_draft.h"

#include <QWidget>

class QRadioButton;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;
class KeyWatch;
class PartEditor;

class ContentForm : public QWidget {
    Q_OBJECT
public:
    /// `fill` and `format` become the buttons above the editor.
    ContentForm(Composer* composer, KeyWatch* keyWatch, QAction* fill, QAction* format, QWidget* parent);
    [[nodiscard]] PartEditor* editor() const { return m_editor; }

private:
    void refresh();
    void refreshCheck();
    void refreshChanges();
    /// The key that a tombstone would have, if the draft has one that does not need the value.
    [[nodiscard]] std::optional<DraftPart> tombstoneKey() const;
    void chooseTombstone();
    void chooseValue();
    void restoreTimestamp();

    Composer* m_composer;
    KeyWatch* m_keyWatch;
    QRadioButton* m_value;
    QWidgetList m_valueWidgets; ///< A tombstone hides them.
    QWidget* m_fill;
    PartEditor* m_editor;
    widgets::PlainLabel* m_changes;
    QRadioButton* m_tombstone;
    widgets::PlainLabel* m_effect;
    widgets::PlainLabel* m_check;
    std::optional<PartFormat> m_valueFormat; ///< The one that the draft had before it became a tombstone.
    QString m_valueTimestamp;                ///< That of the original message, while a tombstone is sent without it.
    quint64 m_draftNumber = 0;
};

} // namespace ui::compose
