#pragma once
// Experiments > Fault scripts: edits, saves and plays a .faults file. The text is the tab's draft until it is saved.

#include "ui/lab/lab_page.h"
#include "ui/lab/rows.h"

class QCheckBox;
class QLineEdit;

namespace ui::widgets {
class CodeEditor;
}

namespace ui::lab {

class ScriptsPage : public LabPage {
    Q_OBJECT
public:
    ScriptsPage(shell::PageContext& context, LabTools tools, QWidget* parent);

    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QWidget* firstFocus() override;
    [[nodiscard]] QString workInProgress() const override;
    /// Reads the file on a worker. Undo brings the previous text back.
    void openFile(const QString& path);

private:
    void makeActions();
    void makeSide(QVBoxLayout* column);
    void showContent() override;
    void pollMore() override;
    [[nodiscard]] bool worksWhileStopped() const override { return true; }
    void keepDraft();
    void markSaved(const QString& path, const QString& text);
    void check();
    void showCheck(const models::Result<QJsonObject>& answer);
    void showFired();

    widgets::Card* m_card;
    widgets::CodeEditor* m_editor;
    RowList* m_steps = nullptr;
    QLineEdit* m_seed = nullptr;
    QCheckBox* m_likeKafka = nullptr;
    SpanLabel* m_state = nullptr;
    shell::Action *m_open = nullptr, *m_save = nullptr, *m_chaos = nullptr, *m_run = nullptr, *m_stop = nullptr,
                  *m_fired = nullptr;
    QString m_path;
    QString m_savedText;
    std::optional<QString> m_checkedText;
    bool m_checking = false;
    bool m_isWrong = false;
};

} // namespace ui::lab
