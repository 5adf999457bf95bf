#pragma once
// The difference between two versions: each change with its effect on both sides' readers, the verdict in each
// direction, and the consumer groups that it concerns. The page and the form for a new version both show it.

#include "models/registry/schema_changes.h"
#include "ui/schemas/subject_use.h"

#include <QWidget>

namespace ui::widgets {
class PlainLabel;
}

namespace ui::schemas {

class CellTable;

class ChangesView : public QWidget {
    Q_OBJECT
public:
    explicit ChangesView(QWidget* parent);

    /// `level` is the subject's compatibility. `advises` adds how to make the changes safely.
    void showChanges(const models::registry::SchemaChanges& changes, int earlier, int later, const QString& level,
                     bool advises);
    /// Shows a sentence instead.
    void showRemark(const QString& text);
    /// The width below which the table's texts break into too many lines.
    [[nodiscard]] int comfortableWidth() const;
    void setReaders(const SubjectReaders& readers);

private:
    class Statement;
    void describeReaders();

    CellTable* m_table;
    widgets::PlainLabel* m_remark;
    Statement *m_backward, *m_forward, *m_consumers, *m_advice;
    SubjectReaders m_readers;
    int m_earlier = 0, m_later = 0;
    bool m_harmsOldReaders = false, m_harmsNewReaders = false;
};

} // namespace ui::schemas
