#pragma once
// The rows of a form for the fields that a provider describes (models/discovery/sign_in.h).

#include "models/discovery/sign_in.h"

#include <QObject>

class QFormLayout;

namespace ui::connections {

class FieldRows : public QObject {
    Q_OBJECT
public:
    /// Its rows are the last ones of `layout`, whose widgets belong to `parent`.
    FieldRows(QFormLayout* layout, QWidget* parent);

    /// Replaces the rows. Advanced fields are folded away unless one of them has a value.
    void setFields(const QList<models::discovery::Field>& fields, const models::discovery::Values& values = {});
    /// A PEM field has either its text or the path of a file; see withPemFiles().
    [[nodiscard]] models::discovery::Values values() const;
    /// Marks the field of this setting and gives it the focus, if there is one.
    void markInvalid(const QString& setting);

signals:
    void edited();

private:
    struct Row {
        models::discovery::Field field;
        QWidget* editor = nullptr;
        QWidget* help = nullptr;
    };
    QWidget* makeEditor(const models::discovery::Field& field, const QString& value);
    void showAdvanced(bool shown);

    QFormLayout* m_layout;
    QWidget* m_parent;
    const int m_firstRow;
    QList<Row> m_rows;
    QWidget* m_more = nullptr;
};

/// Replaces the paths in PEM fields with the files' texts. It blocks.
models::Result<models::discovery::Values> withPemFiles(const QList<models::discovery::Field>& fields,
                                                       models::discovery::Values values);

} // namespace ui::connections
