#pragma once
// One subject: its cards, and which of its versions they show. The later of the ticked versions is the one that is
// shown, and that commands act on.

#include "ui/schemas/subject_cards.h"
#include "ui/shell/location.h"

namespace ui::schemas {

class SubjectView : public QWidget {
    Q_OBJECT
public:
    /// `catalog` must outlive the view.
    SubjectView(models::registry::SubjectCatalog* catalog, models::session::ClusterSession* session,
                QAction* changeLevel, QAction* send, QWidget* parent);

    /// A version that is 0 or does not exist means the latest for `later`, and the one before that for `earlier`.
    void showSubject(const QString& subject, int earlier, int later);
    /// The topics that use the subject, and the subjects that refer to it.
    void setUsers(const QStringList& topics, const QStringList& subjects);
    void arrangeFor(int width);
    void readTopicsAgain() { m_use->refresh(); }

    /// The earlier and the later version. Each is 0 if there is none.
    [[nodiscard]] std::pair<int, int> comparedVersions() const;
    /// Null unless it is loaded.
    [[nodiscard]] models::registry::ParsedSchemaPointer parsed(int version) const;
    [[nodiscard]] int latestVersion() const;
    [[nodiscard]] SubjectReaders readers() const { return m_use->readersOf(uses()); }

signals:
    void versionsChosen();
    void readersChanged();
    /// The place has no cluster.
    void placeRequested(const ui::shell::Location& place);

private:
    void choose(int earlier, int later);
    void toggle(int version);
    [[nodiscard]] QList<TopicUse> uses() const;
    /// Why a version cannot be shown yet.
    [[nodiscard]] QString absenceOf(int version) const;
    void refresh();
    void requestReport();
    void showReport();
    void showUse();

    models::registry::SubjectCatalog* m_catalog;
    models::session::ClusterSession* m_session;
    SubjectUse* m_use;
    HeadingCard* m_heading;
    FieldsCard* m_fields;
    VersionsCard* m_versions;
    UsedByCard* m_usedBy;
    DifferenceCard* m_difference;
    QBoxLayout* m_lower;

    QString m_subject;
    QStringList m_topics, m_referrers;
    int m_earlier = 0, m_later = 0;
    bool m_hasOneTick = false;
    QSet<QString> m_toggledFields;
    ReportRequest m_wanted, m_reported;
    SubjectReport m_report; ///< The answer to `m_reported`.
    bool m_isReporting = false;
};

} // namespace ui::schemas
