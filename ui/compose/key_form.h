#pragma once
// A draft's key with its format, and what it has to do with the value's fields.

#include <QWidget>

class QMenu;

namespace ui::widgets {
class PlainLabel;
}

namespace ui::compose {

class Composer;
class FormatChoice;
class KeyEditor;

class KeyForm : public QWidget {
    Q_OBJECT
public:
    KeyForm(Composer* composer, QWidget* parent);
    [[nodiscard]] KeyEditor* editor() const { return m_editor; }

private:
    void refresh();
    void refreshNote();
    void listFields(QMenu* menu);

    Composer* m_composer;
    KeyEditor* m_editor;
    FormatChoice* m_format;
    widgets::PlainLabel* m_note;
    QWidget* m_source;
};

} // namespace ui::compose
