// A fuzzer cannot guess a checksum, so it would never reach the code behind one. This definition takes the place of
// ISA-L's, and gives all bytes the same CRC-32C. The seeds are built in the same program, so they carry that value.

// NOLINTNEXTLINE(readability-identifier-naming): ISA-L chooses the name.
extern "C" unsigned int crc32_iscsi(unsigned char* /*bytes*/, int /*length*/, unsigned int before) {
    return before;
}
