// Decides what the map shows and where: clients in one row, brokers in a row below them, and the links.
#include "models/base/format.h"
#include "models/session/snapshots.h"
#include "ui/lab/cluster_map.h"
#include "ui/lab/wording.h"
#include "ui/theme/text_line.h"

#include <QRegularExpression>

namespace ui::lab {

using namespace Qt::StringLiterals;
using models::lab::Client;
using models::lab::Fault;

namespace {

constexpr int kMapInset = 16, kNodeWidth = 164, kClientWidthMin = 100, kNodeGapMin = 10, kArcRoom = 52;

bool isLinkVerb(const Fault& fault) {
    return fault.verb == u"cut" || fault.verb == u"delay" || fault.verb == u"bandwidth";
}

bool isBetweenBrokers(const Fault& fault) {
    return isLinkVerb(fault) && !fault.brokers.isEmpty() && fault.option(u"broker"_s).isEmpty();
}

/// Without peers, the other side is all other brokers.
bool joins(const Fault& fault, int one, int other) {
    const auto leads = [&fault](int from, int to) {
        return fault.brokers.contains(from) &&
               (fault.peers.isEmpty() ? !fault.brokers.contains(to) : fault.peers.contains(to));
    };
    return isBetweenBrokers(fault) && (leads(one, other) || leads(other, one));
}

/// A fault that selects a user, a topic or a group may spare the client, but the map cannot know that.
bool concerns(const Fault& fault, const Client& client, int broker) {
    static const QStringList requestVerbs{u"disconnect"_s, u"error"_s, u"lose-response"_s, u"hold"_s};
    if (isBetweenBrokers(fault) || (!isLinkVerb(fault) && !requestVerbs.contains(fault.verb)))
        return false;
    const QString pid = fault.option(u"pid"_s);
    const bool sparesReaders =
        fault.words.value(1) == u"Produce" && !client.groups.isEmpty() && client.writesPerSecond <= 0;
    return (fault.brokers.isEmpty() || fault.brokers.contains(broker)) && !sparesReaders &&
           models::lab::matchesClientGlob(fault.client, client.name) &&
           (pid.isEmpty() || pid.toLongLong() == client.pid);
}

class MapLayout {
    Q_DECLARE_TR_FUNCTIONS(ui::lab::MapLayout)
public:
    MapLayout(const MapInput& input, const QSize& size, const theme::Theme& theme)
        : m_input(input)
        , m_size(size)
        , m_theme(theme) {}

    QList<MapItem> run() {
        addClients();
        addBrokers();
        addBrokerLinks();
        addClientLinks();
        return m_clients + m_brokers + m_links;
    }

private:
    [[nodiscard]] int scaled(int length) const { return qRound(length * m_theme.textScale); }

    /// Centers the nodes in equal cells.
    void place(QList<MapItem>& nodes, int top, int height, int gap) const {
        const int count = static_cast<int>(nodes.size());
        const int room = m_size.width() - 2 * kMapInset;
        const int width = std::min(scaled(kNodeWidth), (room - gap * (count - 1)) / std::max(1, count));
        const int pitch = count < 2 ? 0 : std::min((room - width) / (count - 1), width + 100);
        const int left = (m_size.width() - width - pitch * (count - 1)) / 2;
        for (int i = 0; i < count; ++i)
            nodes[i].box = {left + i * pitch, top, width, height};
    }

    [[nodiscard]] bool isFaulted(const MapItem& node) const {
        return std::ranges::any_of(m_input.faults, [&node](const Fault& fault) {
            return !fault.client.isEmpty() && concerns(fault, node.clients.first(), fault.brokers.value(0));
        });
    }

    static QString activityOf(const QList<Client>& clients) {
        double writes = 0, reads = 0;
        bool isKnown = false;
        for (const auto& client : clients) {
            writes += std::max(0.0, client.writesPerSecond);
            reads += std::max(0.0, client.readsPerSecond);
            isKnown = isKnown || client.writesPerSecond >= 0 || client.readsPerSecond >= 0;
        }
        if (writes > 0 && writes >= reads)
            return tr("writes %1").arg(models::format::rate(writes));
        return reads > 0 ? tr("reads %1").arg(models::format::rate(reads)) : isKnown ? tr("idle") : QString();
    }

    void addClients() {
        const int room = m_size.width() - 2 * kMapInset + kNodeGapMin;
        const qsizetype places = std::max(2, room / (scaled(kClientWidthMin) + kNodeGapMin));
        // Where there are many, numbered clients such as billing-1 and billing-2 share a node.
        const bool merges = m_input.clients.size() > room / (scaled(kNodeWidth) + kNodeGapMin);
        static const QRegularExpression number(uR"((?<=[-_.])\d+$)"_s);
        QHash<QString, qsizetype> nodeOf;
        for (const auto& client : m_input.clients) {
            const QString glob = QString(client.name).replace(number, u"*"_s);
            const QString key = u"client "_s + (merges ? glob : client.key);
            if (!nodeOf.contains(key)) {
                nodeOf.insert(key, m_clients.size());
                const bool isShared = std::ranges::count(m_input.clients, client.name, &Client::name) > 1;
                m_clients.append({MapItem::Kind::Client,
                                  key,
                                  client.name.isEmpty() ? tr("No client ID") : client.name,
                                  {.client = client.name, .pid = isShared || client.name.isEmpty() ? client.pid : -1}});
            } else {
                m_clients[nodeOf[key]].target = {.client = glob};
                m_clients[nodeOf[key]].title = glob;
            }
            m_clients[nodeOf[key]].clients.append(client);
        }
        for (auto& node : m_clients) {
            const int count = static_cast<int>(node.clients.size());
            node.lines = {count > 1 ? tr("%n client(s)", nullptr, count) : node.clients.first().software,
                          activityOf(node.clients)};
            node.lines.removeAll(QString());
        }
        if (m_clients.size() > places) {
            std::stable_partition(m_clients.begin(), m_clients.end(),
                                  [this](const MapItem& one) { return isFaulted(one); });
            MapItem more{MapItem::Kind::MoreClients, u"more"_s, {}};
            for (const auto& node : m_clients.sliced(places - 1))
                more.clients += node.clients;
            more.title = tr("%1 more").arg(more.clients.size());
            more.lines = {tr("Choose one")};
            m_clients.resize(places - 1);
            m_clients.append(more);
        }
        place(m_clients, 11, scaled(46), m_clients.size() > 4 ? kNodeGapMin : 16);
    }

    [[nodiscard]] const Fault* faultBetween(int one, int other) const {
        const Fault* found = nullptr;
        for (const auto& fault : m_input.faults)
            if (joins(fault, one, other) && (found == nullptr || fault.verb == u"cut"))
                found = &fault;
        return found;
    }

    /// When the broker lost its last link to another one, or -1.
    [[nodiscard]] qint64 cutOffSinceMs(int id) const {
        qint64 since = -1;
        bool isNamed = false;
        for (const auto& other : m_input.nodes) {
            if (other.id == id)
                continue;
            const Fault* fault = faultBetween(id, other.id);
            if (fault == nullptr || fault->verb != u"cut")
                return -1;
            since = std::max(since, fault->sinceMs);
            isNamed = isNamed || fault->brokers.contains(id);
        }
        return isNamed || m_input.nodes.size() > 2 ? since : -1;
    }

    [[nodiscard]] std::pair<QString, theme::Tone> stateOf(const models::localcluster::LocalNode& node,
                                                          const models::session::Broker* broker) const {
        using enum models::localcluster::NodeState;
        if (node.state == Starting)
            return {tr("Starting"), theme::Tone::Warn};
        if (node.state != Running)
            return {node.state == Paused    ? tr("Paused")
                    : node.state == Killed  ? tr("Killed")
                    : node.state == Crashed ? tr("Crashed")
                                            : tr("Stopped"),
                    theme::Tone::Bad};
        if (const qint64 since = cutOffSinceMs(node.id); since >= 0) {
            const qint64 seconds = std::max<qint64>(1, (m_input.nowMs - since) / 1000);
            return {tr("Cut off for %1")
                        .arg(models::format::duration((seconds < 60 ? seconds : seconds - seconds % 60) * 1000)),
                    theme::Tone::Bad};
        }
        for (const auto& fault : m_input.faults)
            if (fault.verb == u"disk" && fault.brokers.contains(node.id))
                return {Wording::labelOf(fault), Wording::toneOf(fault)};
        if (m_input.unheard.contains(node.id))
            return {tr("Does not answer"), theme::Tone::Warn};
        if (broker != nullptr && broker->quorumLeader)
            return {tr("Quorum leader"), theme::Tone::Neutral};
        const bool follows = broker != nullptr && broker->quorumVoter && m_input.brokers->quorumLeader >= 0;
        return {follows ? tr("Quorum follower") : tr("Running"), theme::Tone::Neutral};
    }

    [[nodiscard]] const models::session::Broker* brokerOf(int id) const {
        return m_input.brokers ? m_input.brokers->find(id) : nullptr;
    }

    void addBrokers() {
        for (const auto& node : m_input.nodes)
            m_brokers.append(
                {MapItem::Kind::Broker, u"broker %1"_s.arg(node.id), tr("Broker %1").arg(node.id), {{node.id}}});
        const int height = scaled(62);
        place(m_brokers, m_size.height() - kArcRoom - height, height, m_brokers.size() > 4 ? kNodeGapMin : 30);
        for (qsizetype i = 0; i < m_brokers.size(); ++i) {
            const auto& node = m_input.nodes[i];
            const auto* broker = brokerOf(node.id);
            const auto [state, tone] = stateOf(node, broker);
            QString leads = broker == nullptr      ? tr("Leadership unknown")
                            : broker->leaders == 0 ? tr("Leads no partitions")
                                                   : tr("Leads %Ln partition(s)", nullptr, broker->leaders);
            if (theme::textWidth(m_theme.font(theme::Face::Small), leads) > m_brokers[i].box.width() - 18)
                leads = tr("Leads %1").arg(models::format::count(broker != nullptr ? broker->leaders : -1));
            m_brokers[i].lines = {leads, state};
            m_brokers[i].tone = tone;
            m_brokers[i].corner = u":%1"_s.arg(node.port);
        }
    }

    [[nodiscard]] bool isInSync(qsizetype index) const {
        const auto* broker = brokerOf(m_input.nodes[index].id);
        return m_brokers[index].tone == theme::Tone::Neutral && broker != nullptr &&
               broker->state == models::session::BrokerState::Up && broker->notInSync == 0;
    }

    /// Neighbors are joined by a line. Others get an arc, but among many brokers only while their link has a fault.
    void addBrokerLinks() {
        const qsizetype count = m_brokers.size();
        QSet<int> labeled;
        for (qsizetype span = 1; span < count; ++span) {
            for (qsizetype i = 0; i + span < count; ++i) {
                const int one = m_input.nodes[i].id, other = m_input.nodes[i + span].id;
                const Fault* fault = faultBetween(one, other);
                if (span > 1 && count > 3 && fault == nullptr)
                    continue;
                MapItem link{MapItem::Kind::Link,
                             u"link %1 %2"_s.arg(one).arg(other),
                             tr("Link between brokers %1 and %2").arg(one).arg(other),
                             {{one}, {other}}};
                link.betweenBrokers = true;
                const QRectF from = m_brokers[i].box, to = m_brokers[i + span].box;
                if (span == 1) {
                    link.path.moveTo(from.right(), from.center().y());
                    link.path.lineTo(to.left(), to.center().y());
                } else {
                    const double left = from.center().x(), right = to.center().x();
                    const double y = from.bottom() + (count > 3 ? 10.0 + 4.0 * static_cast<double>(span) : 24.0);
                    link.path.moveTo(left, from.bottom());
                    link.path.lineTo(left, y - 10);
                    link.path.quadTo(left, y, left + 10, y);
                    link.path.lineTo(right - 10, y);
                    link.path.quadTo(right, y, right, y - 10);
                    link.path.lineTo(right, to.bottom());
                }
                if (fault != nullptr) {
                    link.tone = Wording::toneOf(*fault);
                    link.lines = {fault->title};
                    if (count <= 3 || !labeled.contains(fault->id))
                        link.label = Wording::labelOf(*fault);
                } else if (isInSync(i) && isInSync(i + span)) {
                    link.tone = theme::Tone::Accent;
                    link.label = span == 1 ? tr("in sync") : QString();
                }
                if (span == 1 &&
                    theme::textWidth(m_theme.font(theme::Face::SmallMedium), link.label) + 16 > link.path.length())
                    link.label.clear();
                if (fault != nullptr && !link.label.isEmpty())
                    labeled.insert(fault->id);
                m_links.append(link);
            }
        }
    }

    void addClientLinks() {
        const auto spread = [](qsizetype index, qsizetype count, const QRect& box) {
            const double step = std::min(26.0, (box.width() - 16.0) / static_cast<double>(count));
            return box.center().x() + (static_cast<double>(index) - static_cast<double>(count - 1) / 2) * step;
        };
        for (qsizetype c = 0; c < m_clients.size(); ++c) {
            const MapItem& node = m_clients[c];
            QList<qsizetype> faulted;
            for (qsizetype b = 0; b < m_brokers.size() && node.kind == MapItem::Kind::Client; ++b) {
                const int id = m_input.nodes[b].id;
                const Fault* fault = nullptr;
                bool isConnected = false;
                for (const auto& client : node.clients) {
                    isConnected =
                        isConnected || std::ranges::count(client.connections, id, &Client::Connection::broker) > 0;
                    for (const auto& each : m_input.faults)
                        fault = concerns(each, client, id) ? &each : fault;
                }
                if (!isConnected && (fault == nullptr || fault->brokers.isEmpty()))
                    continue;
                MapItem link{MapItem::Kind::Link, u"link %1 %2"_s.arg(node.key).arg(id),
                             tr("Link between %1 and broker %2").arg(node.title, QString::number(id)), node.target};
                link.target.brokers = {id};
                link.path.moveTo(spread(b, m_brokers.size(), node.box), node.box.bottom() + 1);
                link.path.lineTo(spread(c, m_clients.size(), m_brokers[b].box), m_brokers[b].box.top());
                if (fault != nullptr) {
                    link.tone = Wording::toneOf(*fault);
                    link.label = Wording::labelOf(*fault);
                    link.lines = {fault->title};
                    faulted.append(m_links.size());
                }
                m_links.append(link);
            }
            // Of a client's links with the same label, the shortest keeps it.
            std::ranges::sort(faulted, {}, [this](qsizetype index) { return m_links[index].path.length(); });
            QStringList labels;
            for (const qsizetype index : std::as_const(faulted))
                labels.append(labels.contains(m_links[index].label) ? std::exchange(m_links[index].label, {})
                                                                    : m_links[index].label);
        }
    }

    const MapInput& m_input;
    QSize m_size;
    const theme::Theme& m_theme;
    QList<MapItem> m_clients, m_brokers, m_links;
};

} // namespace

QList<MapItem> layOutMap(const MapInput& input, const QSize& size, const theme::Theme& theme) {
    return MapLayout(input, size, theme).run();
}

} // namespace ui::lab
