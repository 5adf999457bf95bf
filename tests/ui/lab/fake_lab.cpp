#include "tests/ui/lab/fake_lab.h"

#include <QDateTime>
#include <QJsonDocument>

namespace tests {

using namespace Qt::StringLiterals;

std::shared_ptr<FakeLab> FakeLab::failing() {
    return std::make_shared<FakeLab>();
}

std::shared_ptr<FakeLab> FakeLab::untouched() {
    auto lab = std::make_shared<FakeLab>();
    for (const auto& call :
         u"faults timeline clients checkup snapshots clock traffic segments batches metadata-log"_s.split(u' '))
        lab->set(call, QJsonObject());
    lab->setText(u"verbs"_s, uR"({'verbs': [
        {'name': 'cut', 'help': 'Cuts brokers off.', 'options': ['client', 'pid', 'user', 'broker', 'one-way', 'for']},
        {'name': 'lose-response', 'help': 'Carries out a request, and then closes the connection instead of answering.',
         'options': ['client', 'pid', 'user', 'broker', 'topic', 'partition', 'group', 'nth', 'times', 'chance', 'seed',
                     'for', 'like-kafka']},
        {'name': 'disk', 'options': ['for']}, {'name': 'pause', 'options': ['for']}]})"_s);
    lab->setText(u"check-fault"_s, u"{'title': 'Lose Produce responses', 'detail': 'Once'}"_s);
    lab->setText(u"check-script"_s, u"{'lines': ['At 5 s: Lose Produce responses']}"_s);
    return lab;
}

std::shared_ptr<FakeLab> FakeLab::busy(int clients, const QString& producer) {
    auto lab = untouched();
    const auto ago = [now = QDateTime::currentMSecsSinceEpoch()](int seconds) {
        return QString::number(now - seconds * 1000);
    };
    QStringList all;
    for (int i = 0; i < clients; ++i)
        all.append(uR"({'key': 'key %1', 'name': '%2', 'software': 'librdkafka', 'version': '2.16.0', 'pid': 4%1,
            'writesPerSecond': 48, 'connections': [{'broker': 1, 'address': '127.0.0.1:5%1', 'requests': 1906},
            {'broker': 2, 'address': '127.0.0.1:6%1'}]})"_s.arg(QString::number(i),
                                                                i == 0 ? producer : u"app%1"_s.arg(i)));
    lab->setText(u"clients"_s, u"{'clients': [%1]}"_s.arg(all.join(u',')));
    lab->setText(u"faults"_s, uR"({'faults': [
        {'id': 1, 'verb': 'cut', 'words': ['cut', '3'], 'title': 'Cut broker 3 from 1 and 2', 'brokers': [3],
         'detail': 'Both ways, until healed', 'hits': 1412, 'sinceMs': %1},
        {'id': 2, 'verb': 'lose-response', 'words': ['lose-response', 'Produce'], 'client': '%2', 'hits': 4,
         'title': 'Lose Produce responses', 'detail': 'From broker 1 to %2, 1 in 50', 'brokers': [1]}]})"_s.arg(
                                  ago(130), producer));
    lab->setText(u"timeline"_s, uR"({'entries': [
        {'id': 1, 'atMs': %1, 'kind': 'snapshot', 'text': 'Took the snapshot before-cut'},
        {'id': 2, 'atMs': %2, 'kind': 'fault', 'fault': 1, 'phase': 'start', 'title': 'Cut broker 3 from 1 and 2',
         'text': 'Cut broker 3 from 1 and 2'},
        {'id': 3, 'atMs': %3, 'kind': 'election', 'text': 'Quorum leader moved from node 3 to node 1, epoch 2'},
        {'id': 4, 'atMs': %4, 'kind': 'rebalance', 'group': 'billing', 'text': 'billing, generation 4: app1 joined'}]})"_s
                                    .arg(ago(150), ago(130), ago(128), ago(60)));
    lab->setText(u"checkup"_s, uR"({'sinceMs': %1, 'findings': [
        {'rule': 'skipped', 'level': 'passed', 'title': 'No group skipped a message'},
        {'rule': 'weak-acks', 'level': 'warning', 'title': 'app1 writes with acks=1', 'client': 'key 1', 'clientName': 'app1',
         'detail': 'A change of leader can lose acknowledged messages.', 'fix': 'Set acks=all.'},
        {'rule': 'no-idempotence', 'level': 'error', 'title': '4 batches from %2 are duplicated', 'client': 'key 0',
         'clientName': '%2', 'detail': 'It retried after a lost response or an error, without a producer ID.',
         'fix': 'Set enable.idempotence=true.',
         'evidence': [{'text': 'A batch was stored in orders partition 4 at offsets 412 and 418',
                       'atMs': %1, 'topic': 'orders', 'partition': 4, 'offsets': [412, 418]}]}]})"_s.arg(ago(200),
                                                                                                         producer));
    lab->setText(u"snapshots"_s,
                 u"{'snapshots': [{'tag': 'before-cut', 'atMs': %1, 'bytes': 21000000}]}"_s.arg(ago(150)));
    lab->setText(u"clock"_s, u"{'aheadMs': 172800000}"_s);
    const QString produce =
        u"'broker': 1, 'client': 'key 0', 'clientName': '%1', 'api': 'Produce', 'version': 10, 'bytes': 1302, "
        "'summary': 'orders partition 4, 6 records', 'atMs': %2"_s.arg(producer, ago(2));
    lab->setText(
        u"traffic"_s,
        uR"({'next': 3, 'captured': 3, 'exchanges': [
        {'id': 1, %1, 'correlationId': 7, 'result': 'OK', 'latencyMs': 3.1},
        {'id': 2, %1, 'correlationId': 8, 'result': 'Response lost', 'fault': 2},
        {'id': 3, %1, 'correlationId': 1, 'result': 'OK, stored twice', 'latencyMs': 3.4, 'first': 2, 'topic': 'orders',
         'partition': 4, 'offsets': [412, 418], 'note': 'This batch was stored twice, at offsets 412 and 418. )"
        "The first write succeeded, but its response was lost. Set enable.idempotence=true.'}]}"_s.arg(produce));
    const QString side =
        uR"({'bytes': 'AAECAwQFBgc=', 'fields': [{'name': 'acks', 'value': -1, 'note': 'all in-sync replicas',
        'position': 2, 'length': 2}, {'name': 'topics[0]', 'fields': [{'name': 'name', 'value': 'orders'}]}]})"_s;
    lab->setText(u"exchange"_s, u"{'payloads': true, 'request': %1, 'response': %1}"_s.arg(side));
    lab->setText(u"segments"_s,
                 u"{'broker': 1, 'segments': [{'baseOffset': 400, 'file': '400.log', 'bytes': 9000}]}"_s);
    lab->setText(
        u"batches"_s,
        u"{'batches': [{'baseOffset': 412, 'lastOffset': 417, 'count': 6, 'compression': 'lz4', 'valid': true}]}"_s);
    lab->setText(u"metadata-log"_s, uR"({'records': [{'offset': 7, 'atMs': %1, 'type': 'TopicRecord',
                 'text': 'TopicRecord{name: \"orders\", topicId: qFcY62yzTNiQyHmdmz_Dcw}'}]})"_s.arg(ago(9)));
    return lab;
}

models::lab::LabState::Caller FakeLab::callerOf(const std::shared_ptr<FakeLab>& lab) {
    return [lab](const QString& call, const QJsonObject& arguments) {
        const QMutexLocker locked(&lab->m_mutex);
        lab->m_calls[call].append(arguments);
        return lab->m_answers.value(call,
                                    models::fail(models::ErrorCode::TimedOut, {}, u"The supervisor did not answer"_s));
    };
}

void FakeLab::set(const QString& call, const models::Result<QJsonObject>& answer) {
    const QMutexLocker locked(&m_mutex);
    m_answers.insert(call, answer);
}

void FakeLab::setText(const QString& call, QString json) {
    const auto document = QJsonDocument::fromJson(json.replace(u'\'', u'"').toUtf8());
    if (!document.isObject())
        qFatal("not a JSON object: %s", qPrintable(json));
    set(call, document.object());
}

QList<QJsonObject> FakeLab::calls(const QString& call) const {
    const QMutexLocker locked(&m_mutex);
    return m_calls.value(call);
}

} // namespace tests
