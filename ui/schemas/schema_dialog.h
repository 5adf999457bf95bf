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

namespace ui::schemas {

class SchemaDialog : public widgets::Dialog {
    Q_OBJECT
public:
    /// `subject`: of a new version, with what it begins from; empty: a new subject.
    SchemaDialog(models::registry::SubjectCatalog* book, const QString& subject,
                 const models::registry::SchemaDraft& start, QWidget* near);

signals:
    void requested(const models::registry::AddSchema& change);

private:
    [[nodiscard]] models::registry::AddSchema wanted() const;
    void edited();
    void ask();
    void openFile();

    models::registry::SubjectCatalog* m_catalog;
    QLineEdit* m_subject;
    QComboBox* m_type;
    QPlainTextEdit* m_text;
    QPlainTextEdit* m_references;
    widgets::PlainLabel* m_verdict;
    QTimer* m_timer;
    QAction* m_do;
    quint64 m_asked = 0; ///< an older answer is dropped
};

} // namespace ui::schemas
