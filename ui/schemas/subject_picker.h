#pragma once
// The search field and the subjects, grouped by their use. In a narrow page, the list becomes a drop-down.

#include "models/registry/subject_list.h"
#include "ui/widgets/card.h"

class QComboBox;
class QListView;

namespace ui::widgets {
class SearchField;
}

namespace ui::schemas {

class SubjectPicker : public widgets::Card {
    Q_OBJECT
public:
    explicit SubjectPicker(QWidget* parent);

    /// `note` says what the list or the search leaves out.
    void setSubjects(const QList<models::registry::ListedSubject>& subjects, const QString& note);
    /// Marks a subject, now or when it is listed. It does not emit chosen().
    void setCurrent(const QString& subject);
    void setNarrow(bool isNarrow);
    void setRowActions(const QList<QAction*>& actions) { m_rowActions = actions; }
    /// The subjects that are in sight, or nearly so.
    [[nodiscard]] QStringList subjectsInSight() const;
    [[nodiscard]] widgets::SearchField* search() const { return m_search; }
    [[nodiscard]] QWidget* chooser() const;

signals:
    void chosen(const QString& subject);

private:
    class Model;
    class Delegate;
    void chooseRow(int row);
    void showMenu(const QPoint& position);

    Model* m_model;
    widgets::SearchField* m_search;
    QListView* m_list;
    QComboBox* m_dropDown;
    widgets::PlainLabel* m_remark;
    QList<QAction*> m_rowActions;
    QString m_current;
    bool m_isMarking = false;
};

} // namespace ui::schemas
