#pragma once
// The form for a new schema: while it is typed, the registry checks it, and the form shows which readers it
// would break.

#include "models/operations/change.h"
#include "models/registry/add_schema.h"
#include "models/registry/subject_catalog.h"
#include "ui/schemas/subject_use.h"
#include "ui/widgets/dialog.h"

class QComboBox;
class QLineEdit;
class QPlainTextEdit;
class QTimer;

namespace ui::widgets {
class CodeEditor;
}

namespace ui::schemas {

class ChangesView;

/// Returns "AVRO", "PROTOBUF" or "JSON", or an empty text if `schema` could be more than one of them.
QString recognizeSchemaType(const QString& schema);

class SchemaDialog : public widgets::Dialog {
    Q_OBJECT
public:
    struct Start {
        QString subject = {}; ///< Empty for a new subject.
        models::registry::SchemaDraft schema = {};
        models::registry::ParsedSchemaPointer latest = {}; ///< What the schema is compared with, if anything.
        int nextVersion = 1;
        QString level = {};
    };
    SchemaDialog(models::registry::SubjectCatalog* catalog, const Start& start, QWidget* near);
    void setReaders(const SubjectReaders& readers);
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
    QWidget* makeFieldAdder();
    void addField();
    void showReview(const models::registry::DraftReview& review);
    [[nodiscard]] bool isUnchanged() const;
    /// Whether the comparison needs schemas that only the registry has.
    [[nodiscard]] bool hasOtherReferences() const;
    void compare(const models::registry::SchemaVersion& draft, const QList<models::serdes::SchemaText>& references);
    void showUnparsed(const models::registry::ParsedSchema& broken);
    void edited();
    void ask();
    void openFile();
    void recognizeType();
    void cancel();
    void setEditable(bool on);

    models::registry::SubjectCatalog* m_catalog;
    const Start m_origin;
    QLineEdit* m_subject;
    QComboBox* m_type;
    widgets::CodeEditor* m_text;
    QPlainTextEdit* m_references;
    widgets::PlainLabel* m_verdict;
    QWidget* m_adder = nullptr;
    QLineEdit* m_fieldName = nullptr;
    QComboBox* m_fieldType = nullptr;
    ChangesView* m_changes = nullptr; ///< Null if there is no version to compare with.
    QTimer* m_timer;
    QAction* m_do;
    models::registry::AddSchema m_start;
    bool m_typeIsChosen = false;
    quint64 m_asked = 0; ///< an older answer is dropped
};

} // namespace ui::schemas
