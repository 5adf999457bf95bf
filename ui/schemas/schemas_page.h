#pragma once
// The subjects of the connection's schema registry: type, versions, the topic that uses each; two versions side by
// side. New versions, compatibility and deletion go through plan, audit and undo.
//
// A Location's name is a subject; its view may have `filter`, `left` and `right` (versions), and `deleted`.

#include "models/registry/add_schema.h"
#include "models/registry/subject_catalog.h"
#include "ui/shell/page.h"

class QComboBox;

namespace models::changes {
class ChangeService;
}
namespace models::registry {
class SubjectTableModel;
}
namespace models::session {
class ClusterSession;
}
namespace ui::changes {
class ChangeFlow;
}
namespace ui::widgets {
class Card;
class PlainLabel;
class SearchField;
class StateStack;
class TableView;
} // namespace ui::widgets

namespace ui::schemas {

class VersionView;

class SchemasPage : public shell::Page {
    Q_OBJECT
public:
    SchemasPage(shell::PageContext& context, models::session::ClusterSession* session,
                models::changes::ChangeService* service, QWidget* parent = nullptr);

    ~SchemasPage() override;

    void open(const shell::Location& place) override;
    [[nodiscard]] shell::PageHeader header() const override;
    [[nodiscard]] QStringList status() const override;
    [[nodiscard]] shell::Location location() const override;
    [[nodiscard]] QWidget* firstFocus() override;

private:
    /// Says what a compatibility level asks of a new version.
    static QString levelMeaning(const QString& level);
    void makeList(QWidget* parent);
    void makeActions();
    void follow(); ///< the connection may name another registry now
    void takeSubjects();
    void takeDetail();
    void showVersions();
    void refresh();
    void refreshState();
    void addSchema(bool newSubject);
    void setLevel(bool ofAll);
    void remove(bool permanent);
    void restore();
    void composeMessage();
    [[nodiscard]] QString subject() const;
    [[nodiscard]] const models::registry::SubjectFacts* facts() const;
    [[nodiscard]] int chosenVersion() const; ///< the right one; 0 = none

    models::session::ClusterSession* m_session;
    models::changes::ChangeService* m_service;
    changes::ChangeFlow* m_flow;
    models::registry::SubjectCatalog* m_catalog;
    models::registry::SubjectTableModel* m_model;
    widgets::SearchField* m_search;
    widgets::TableView* m_table;
    widgets::StateStack* m_stack;
    widgets::Card* m_card;
    QComboBox* m_left;
    QComboBox* m_right;
    widgets::PlainLabel* m_note;
    widgets::PlainLabel* m_incomplete; ///< warns that the registry may have cut the list off
    VersionView* m_versions;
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
    /// Schemas whose plan was shown but not applied, by the subject that their dialog was opened for.
    QHash<QString, models::registry::AddSchema> m_unregistered;
    shell::Location m_place;
    int m_wantedLeft = 0, m_wantedRight = 0;
};

} // namespace ui::schemas
