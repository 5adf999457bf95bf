#pragma once
// The subjects of the connection's schema registry, and one of them in detail. New versions, compatibility and deletion
// go through plan, audit and undo.
//
// A Location's name is a subject; its view may have `filter`, `left` and `right` (versions), and `deleted`.

#include "models/registry/add_schema.h"
#include "models/registry/subject_list.h"
#include "ui/shell/page.h"

#include <QDeadlineTimer>

class QBoxLayout;

namespace models::changes {
class ChangeService;
}
namespace models::session {
class ClusterSession;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class StateStack;
}

namespace ui::schemas {

class SubjectPicker;
class SubjectView;

class SchemasPage : public shell::Page {
    Q_OBJECT
public:
    SchemasPage(shell::PageContext& context, models::session::ClusterSession* session,
                models::changes::ChangeService* service, QWidget* parent = nullptr);

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] models::Certainty certainty() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    void makeContent();
    void follow(); ///< the connection may name another registry now
    void takeTopics();
    void takeSubjects();
    void search(const QString& text);
    /// `keepsSubject`: the subject that is shown stays, even if it is not listed.
    void listSubjects(bool keepsSubject);
    [[nodiscard]] QString searchNote() const;
    void showSubject(const QString& subject, int earlier = 0, int later = 0);
    void showUsers();
    void refreshState();
    /// The subject's topics, beginning with the one that it is named after.
    [[nodiscard]] QStringList topics() const;
    [[nodiscard]] const models::registry::SubjectFacts* facts() const;
    [[nodiscard]] int chosenVersion() const; ///< 0 = none

    // schemas_actions.cpp
    void makeActions();
    void refresh();
    void addSchema(bool newSubject);
    void setLevel(bool ofAll);
    void remove(bool permanent);
    void restore();
    void composeMessage();

    models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_service;
    changes::ChangeFlow* m_flow;
    models::registry::SubjectCatalog* m_catalog;
    widgets::StateStack* m_stack = nullptr;
    widgets::StateStack* m_subjectStack = nullptr;
    QBoxLayout* m_columns = nullptr;
    SubjectPicker* m_picker = nullptr;
    SubjectView* m_view = nullptr;
    shell::Action* m_again = nullptr;
    shell::Action* m_add = nullptr;
    shell::Action* m_new = nullptr;
    shell::Action* m_level = nullptr;
    shell::Action* m_levelOfAll = nullptr;
    shell::Action* m_delete = nullptr;
    shell::Action* m_deletePermanently = nullptr;
    shell::Action* m_restore = nullptr;
    shell::Action* m_topic = nullptr;
    shell::Action* m_send = nullptr;
    shell::Action* m_copy = nullptr;
    shell::Action* m_deleted = nullptr; ///< are deleted ones listed?

    shell::Location m_place;
    QString m_subject;
    models::registry::SubjectSearch m_search;
    bool m_hasSearchedAllIds = false;
    int m_listed = 0;
    QDeadlineTimer m_nextCheck; ///< When to look for what other clients have registered.
    std::optional<QStringList> m_clusterTopics;
    std::optional<QHash<QString, QSet<QString>>> m_topicsBySubject;
    /// Schemas whose plan was shown but not applied, by the subject that their dialog was opened for.
    QHash<QString, models::registry::AddSchema> m_unregistered;
};

} // namespace ui::schemas
