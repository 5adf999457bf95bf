#pragma once
// The form for a new schema: the registry says what it thinks of it while it is typed.

#include "models/operations/change.h"
#include "models/registry/add_schema.h"
#include "ui/widgets/dialog.h"

class QComboBox;
class QLineEdit;
class QPlainTextEdit;
class QTimer;

namespace models::registry {
class SubjectCatalog;
}

namespace ui::widgets {
class CodeEditor;
}

namespace ui::schemas {

/// Returns "AVRO", "PROTOBUF" or "JSON", or an empty text if `schema` could be more than one of them.
QString recognizeSchemaType(const QString& schema);

class SchemaDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// `subject`: of a new version, with what it begins from; empty: a new subject.
    SchemaDialog(models::registry::SubjectCatalog* book, const QString& subject,
                 const models::registry::SchemaDraft& start, QWidget* near);
    /// Shows what was typed in an earlier dialog, whose plan was cancelled.
    void resume(const models::registry::AddSchema& typed);
    /// Says why no plan could be made.
    void setRefused(const models::Error& error);

signals:
    void requested(const models::registry::AddSchema& change);
    void discarded();

protected:
    void keyPressEvent(QKeyEvent* event) override;

private:
    [[nodiscard]] models::registry::AddSchema wanted() const;
    void edited();
    void ask();
    void openFile();
    void recognizeType();
    void cancel();
    void setEditable(bool on);

    models::registry::SubjectCatalog* m_catalog;
    QLineEdit* m_subject;
    QComboBox* m_type;
    widgets::CodeEditor* m_text;
    QPlainTextEdit* m_references;
    widgets::PlainLabel* m_verdict;
    QTimer* m_timer;
    QAction* m_do;
    models::registry::AddSchema m_start;
    bool m_typeIsChosen = false;
    quint64 m_asked = 0; ///< an older answer is dropped
};

} // namespace ui::schemas
