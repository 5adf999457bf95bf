#include "models/state/export_notes.h"

#include "models/access/access_reads.h"
#include "models/access/names.h"
#include "models/base/language.h"
#include "models/changes/cluster_reads.h"

#include <algorithm>

namespace models::state {
namespace {

using namespace Qt::StringLiterals;

constexpr qsizetype kCommentWidth = 118;

/// YAML and HCL have the same comments. A line break in `text` cannot end one.
QString wrappedComment(const QString& text) {
    QString lines;
    QString line = u"#"_s;
    for (const auto& word : text.simplified().split(u' ')) {
        if (line.size() > 1 && line.size() + word.size() >= kCommentWidth)
            lines += std::exchange(line, u"#"_s) + u'\n';
        line += u' ' + access::shown(word);
    }
    return lines + line + u'\n';
}

} // namespace

void ExportNotes::add(const QString& sentence) {
    add(sentence, {});
}

void ExportNotes::add(const QString& sentence, const QString& name) {
    auto found = std::ranges::find(m_notes, sentence, &std::pair<QString, QStringList>::first);
    if (found == m_notes.end())
        found = m_notes.insert(m_notes.end(), {sentence, {}});
    if (!name.isEmpty())
        found->second.append(access::shown(name));
}

void ExportNotes::leaveOutBrokerSettings(const ClusterState& state) {
    if (!state.settings)
        return;
    const QString sentence =
        tr("These broker settings are left out, because they belong to the cluster's own resource:");
    for (const auto& name : state.settings->cluster.value_or(Settings()).keys())
        add(sentence, name);
    for (const auto& [id, settings] : state.settings->brokers.asKeyValueRange())
        for (const auto& name : settings.keys())
            add(sentence, tr("%1 of broker %2").arg(name).arg(id));
}

Exported ExportNotes::finish(const QString& title, const ClusterState& state, const QString& body) const {
    Exported exported{wrappedComment(title)};
    for (const auto& gap : state.gaps)
        exported.text += u"#\n"_s + wrappedComment(tr("This file is incomplete. %1").arg(gap.text));
    for (const auto& note : state.notes)
        exported.text += u"#\n"_s + wrappedComment(note);
    for (auto [sentence, names] : m_notes) {
        names.removeDuplicates();
        exported.text += u"#\n"_s + wrappedComment(sentence);
        for (const auto& name : std::as_const(names))
            exported.text += u"#   - "_s + name + u'\n';
        exported.notes.append(names.isEmpty() ? sentence : sentence + u' ' + changes::someOf(names) + u'.');
    }
    if (!body.isEmpty())
        exported.text += u'\n' + body;
    return exported;
}

Exported withEnglishText(const std::function<Exported()>& write) {
    Exported exported = write();
    if (language::differsFromEnglish()) {
        const language::InEnglish english;
        exported.text = write().text;
    }
    return exported;
}

Result<QList<client::ScramUser>> scramUsersFor(const ClusterState& state, operations::Context& context) {
    if (!state.acls && !state.quotas)
        return {};
    auto users = access::readUsers(context);
    return users || users.error().code != ErrorCode::Unsupported ? users : QList<client::ScramUser>();
}

QString quotaEntityName(const client::QuotaEntity& entity) {
    QStringList parts;
    for (const auto& [type, name] : entity.asKeyValueRange())
        parts.prepend(name ? type + u' ' + *name : u"default "_s + type);
    return parts.join(u" with ");
}

} // namespace models::state
