#pragma once
// The cards that show one subject. They only show what SubjectView gives them.

#include "models/registry/subject_catalog.h"
#include "ui/schemas/subject_report.h"
#include "ui/schemas/subject_use.h"
#include "ui/widgets/card.h"

class QComboBox;

namespace ui::widgets {
class Button;
class CodeEditor;
class SegmentedChoice;
} // namespace ui::widgets

namespace ui::schemas {

class CellTable;
class ChangesView;
class VersionView;

/// "Backward" for "BACKWARD".
QString levelName(const QString& level);
/// Says what a compatibility level asks of a new version.
QString levelMeaning(const QString& level);

/// The subject's name, its latest version and its compatibility.
class HeadingCard : public widgets::Card {
    Q_OBJECT
public:
    HeadingCard(QAction* changeLevel, QWidget* parent);
    /// `latest` is null until it is loaded.
    void showSubject(const QString& subject, const models::registry::SubjectDetail& detail,
                     const models::registry::ParsedSchemaPointer& latest, const QString& defaultLevel);

private:
    widgets::PlainLabel *m_name, *m_about, *m_version, *m_id, *m_levelCaption, *m_level;
};

/// One version as a table of fields, as source text or as an example message.
class FieldsCard : public widgets::Card {
    Q_OBJECT
public:
    FieldsCard(QAction* send, QWidget* parent);
    void setVersions(const models::registry::SubjectDetail& detail, int shown);
    void showVersion(const models::registry::ParsedSchemaPointer& parsed, const SubjectReport& report);
    /// Shows a sentence instead of a version.
    void showRemark(const QString& text);
    [[nodiscard]] bool showsExample() const;

signals:
    void versionChosen(int version);
    void viewChanged();
    void fieldToggled(const QString& path);
    void referenceChosen(const QString& subject, int version);

private:
    enum View { TableTab, SourceTab, ExampleTab };
    void chooseCell(const QString& path, int column);
    [[nodiscard]] const models::registry::SchemaReference* referenceOf(const models::registry::FieldRow& field) const;
    void showFields();
    void showView();

    QComboBox* m_versions;
    widgets::SegmentedChoice* m_view;
    widgets::PlainLabel* m_remark;
    CellTable* m_table;
    widgets::CodeEditor* m_text;
    models::registry::ParsedSchemaPointer m_parsed;
    SubjectReport m_report;
    View m_chosenView = TableTab; ///< A schema without a table is shown as source all the same.
};

class VersionsCard : public widgets::Card {
    Q_OBJECT
public:
    explicit VersionsCard(QWidget* parent);
    /// `use` is the topic whose shares are shown, if there is one.
    void showVersions(const models::registry::SubjectCatalog& catalog, const QMap<int, QString>& summaries,
                      const QList<int>& ticked, const std::optional<TopicUse>& use);

signals:
    void toggled(int version);

private:
    CellTable* m_table;
};

/// The topics, consumer groups and other subjects that use a subject.
class UsedByCard : public widgets::Card {
    Q_OBJECT
public:
    explicit UsedByCard(QWidget* parent);
    struct Users {
        QList<TopicUse> topics;
        SubjectReaders readers;
        QStringList subjects;
        bool knowsTopics = false, knowsAllVersions = false;
    };
    void showUsers(const Users& users, const SubjectUse& use);

signals:
    /// `page` is "messages", "groups" or "schemas".
    void chosen(const QString& page, const QString& name);

private:
    CellTable* m_table;
    widgets::PlainLabel* m_remark;
};

/// The difference between two versions, by field or by line.
class DifferenceCard : public widgets::Card {
    Q_OBJECT
public:
    explicit DifferenceCard(QWidget* parent);
    /// `topic` is where messages with a new symbol can be searched for; it may be empty.
    void showDifference(const models::registry::ParsedSchemaPointer& earlier,
                        const models::registry::ParsedSchemaPointer& later,
                        const std::optional<models::registry::SchemaChanges>& changes, const QString& level,
                        const QString& topic);
    void showRemark(const QString& text);
    [[nodiscard]] ChangesView* changes() const { return m_changes; }

signals:
    void searchRequested(const QString& condition);

private:
    void showView();

    widgets::SegmentedChoice* m_view;
    ChangesView* m_changes;
    VersionView* m_sources;
    QAction* m_find;
    QWidget* m_footer;
    QString m_condition;
    std::pair<models::registry::ParsedSchemaPointer, models::registry::ParsedSchemaPointer> m_pair, m_pairInSources;
};

} // namespace ui::schemas
