// The cards Versions and Used by.
#include "models/base/format.h"
#include "ui/schemas/cell_table.h"
#include "ui/schemas/subject_cards.h"
#include "ui/widgets/label.h"

#include <QHeaderView>

namespace ui::schemas {

using namespace Qt::StringLiterals;
namespace format = models::format;

namespace {

enum VersionColumn { NumberColumn, IdColumn, SummaryColumn, ShareColumn };

Cell shareOfVersion(const std::optional<TopicUse>& use, int version, bool isLoaded) {
    if (!use || !use->sample || !*use->sample || !isLoaded)
        return {};
    const qint64 count = use->counts.value(version);
    if (count == 0)
        return {.text = VersionsCard::tr("none"), .ink = theme::Ink::Secondary};
    const double share = static_cast<double>(count) / static_cast<double>((*use->sample)->messages);
    return {.text = format::percent(share), .share = share};
}

QString describeTopicUse(const TopicUse& use, bool isSampled, bool knowsAllVersions) {
    if (!use.sample)
        return isSampled ? UsedByCard::tr("Reading its latest messages…")
                         : UsedByCard::tr("Its messages were not read.");
    if (!*use.sample)
        return UsedByCard::tr("Its messages cannot be read: %1").arg(use.sample->error().why);
    const auto& sample = **use.sample;
    if (sample.messages == 0 && !sample.isPartial)
        return UsedByCard::tr("It has no messages.");
    QStringList versions;
    for (const int version : use.counts.keys())
        versions.prepend(u"v%1"_s.arg(version));
    const QString latest = UsedByCard::tr("in its latest %Ln message(s)", nullptr, static_cast<int>(sample.messages));
    QString text =
        UsedByCard::tr("%1 %2", "versions, and where they were found")
            .arg(versions.isEmpty() ? UsedByCard::tr("Not found") : models::registry::shortList(versions), latest);
    if (sample.isPartial)
        text = UsedByCard::tr("%1; some could not be read").arg(text);
    return knowsAllVersions ? text : UsedByCard::tr("%1; not all versions were looked for").arg(text);
}

} // namespace

VersionsCard::VersionsCard(QWidget* parent)
    : Card(tr("Versions"), {}, parent)
    , m_table(new CellTable(tr("Versions"),
                            {{u"version"_s, tr("Version")},
                             {u"id"_s, tr("ID"), true},
                             {u"changes"_s, tr("Changes")},
                             {u"share"_s, {}, true, tr("The share of the topic's latest 1,000 messages")}},
                            SummaryColumn, 8, this)) {
    fill(m_table);
    m_table->makeRowsClickable();
    connect(m_table, &CellTable::chosen, this, [this](const QString& key) { emit toggled(key.toInt()); });
}

void VersionsCard::showVersions(const models::registry::SubjectCatalog& catalog, const QMap<int, QString>& summaries,
                                const QList<int>& ticked, const std::optional<TopicUse>& use) {
    const auto& detail = catalog.detail();
    const bool canCompare = detail.versions.size() > 1;
    setNote(canCompare ? tr("Tick two to compare them.") : QString());
    QList<CellRow> rows;
    for (const int version : detail.versions) {
        const auto loaded = catalog.versions().constFind(version);
        const bool isAnswered = loaded != catalog.versions().cend(), isLoaded = isAnswered && *loaded;
        Cell number{.text = QString::number(version)};
        if (detail.deleted.contains(version))
            number.note = tr("deleted");
        if (canCompare)
            number.isTicked = ticked.contains(version);
        const QString summary = isAnswered && !isLoaded ? tr("Cannot be loaded") : summaries.value(version, u"–"_s);
        rows.prepend(
            {number.text,
             {number,
              {.text = isLoaded ? QString::number((**loaded)->version.id) : u"–"_s, .ink = theme::Ink::Secondary},
              {.text = summary, .ink = theme::Ink::Secondary},
              shareOfVersion(use, version, isLoaded)}});
    }
    constexpr qsizetype kTitleMax = 14;
    QString title;
    if (use && use->sample && *use->sample)
        title = use->topic.size() <= kTitleMax ? tr("In %1").arg(use->topic) : tr("In its topic");
    m_table->setColumnTitle(ShareColumn, title);
    m_table->setRows(rows);
}

UsedByCard::UsedByCard(QWidget* parent)
    : Card(tr("Used by"), {}, parent)
    , m_table(new CellTable(tr("Used by"), {{u"name"_s, tr("Name")}, {u"use"_s, tr("Use")}}, 1, 8, this))
    , m_remark(new widgets::PlainLabel({}, this, theme::Face::Text, theme::Ink::Secondary)) {
    m_table->horizontalHeader()->hide();
    m_table->makeRowsClickable();
    m_remark->setWordWrap(true);
    fill(m_table);
    auto* padded = new QHBoxLayout;
    padded->setContentsMargins(13, 0, 13, theme::kGap);
    padded->addWidget(m_remark);
    body()->addLayout(padded);
    body()->addStretch(2);
    connect(m_table, &CellTable::chosen, this,
            [this](const QString& key) { emit chosen(key.section(u'/', 0, 0), key.section(u'/', 1)); });
}

void UsedByCard::showUsers(const Users& users, const SubjectUse& use) {
    QList<CellRow> rows;
    const auto add = [&rows](const QString& page, const QString& icon, const QString& name, const QString& text) {
        rows.append({page + u'/' + name,
                     {{.text = name, .face = theme::Face::Medium, .icon = icon},
                      {.text = text, .ink = theme::Ink::Secondary}}});
    };
    for (const auto& each : users.topics) {
        // Messages name the schema that refers to this one.
        const bool isIndirect = !users.subjects.isEmpty() && each.counts.isEmpty();
        add(u"messages"_s, u"topic"_s, each.topic,
            isIndirect ? tr("Through another schema")
                       : describeTopicUse(each, use.isSampled(each.topic), users.knowsAllVersions));
    }
    for (const auto& [group, topics] : users.readers.topicsByGroup.asKeyValueRange())
        add(u"groups"_s, u"group"_s, group, tr("Reads %1").arg(models::registry::shortList(topics)));
    for (const auto& subject : users.subjects)
        add(u"schemas"_s, u"schemas"_s, subject, tr("Its latest version refers to it"));
    m_table->setRows(rows);
    m_table->setVisible(!rows.isEmpty());
    m_remark->setText(users.knowsTopics ? tr("No topic has its name, and no schema refers to it.")
                                        : tr("Kafka has not listed its topics yet."));
    m_remark->setVisible(rows.isEmpty() || !users.knowsTopics);
}

} // namespace ui::schemas
