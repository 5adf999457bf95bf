#pragma once
// A record of __transaction_state as releases up to commit 38001ff1 wrote it at transaction.version 0.

#include "embedded-broker/protocol/codec.h"
#include "embedded-broker/transactions/transaction_records.h"

namespace tests {

/// Says that `id` has producer ID 900000 at epoch 3, and has not begun a transaction.
inline broker::transactions::TransactionRecord oldTransactionRecord(const std::string& id) {
    broker::protocol::Writer value;
    value.int16(0);                 // version
    value.int64(900'000);           // producer ID
    value.int64(-1);                // previous producer ID, which Kafka does not have here
    value.int64(-1);                // next producer ID, likewise
    value.int16(3);                 // epoch
    value.int16(-1);                // next epoch, likewise
    value.int32(60'000);            // timeout
    value.int8(0);                  // state
    value.int32(0);                 // no partitions
    value.int64(1'800'000'000'000); // updated at
    value.int64(-1);                // started at
    value.int16(0);                 // the client's version, likewise
    return {broker::transactions::transactionTombstone(id).key, value.finishAsSlice()};
}

} // namespace tests
