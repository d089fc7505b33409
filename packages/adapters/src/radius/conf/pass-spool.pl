# Passes each spool's new records to its reader, until the FreeRADIUS that started it ends.
# usage: perl pass-spool.pl SPOOL
#
# A reader deletes its file at the end or at the first damage, and FreeRADIUS' file lock does not hold between its own threads. So
# FreeRADIUS appends to NAME.new, which no reader takes. This program repairs that file, renames it to NAME, and keeps it open to see
# whether the reader has missed a record. After a failure, the next round tries again.
use strict;
use warnings;
use Fcntl qw(LOCK_EX SEEK_SET);

my ($spool) = @ARGV;
my $freeradius = getppid;
my $HEADER = qr/\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}\n/;
my $MAX_RECORD_BYTES = 4096;
# FreeRADIUS acknowledges nothing after `max_request_time`. The limit also frees a deleted file's space.
my $WATCH_SECONDS = 60;
# By NAME: the open `file` that its reader has got last, and when the reader `finished` it.
my %passed;

# A full disk cuts a record off, and the next one follows in the same line. The fragment becomes lines that the reader skips.
sub blank_fragments {
    my ($file) = @_;
    local $/ = "\n\n";
    while (my $record = <$file>) {
        my ($fragment_bytes, $header);
        ($fragment_bytes, $header) = ($-[0], $1) while $record =~ /($HEADER)/g;
        next unless $fragment_bytes;
        my $end = tell $file;
        seek $file, $end - length $record, SEEK_SET;
        print {$file} $header, "\t\n" x ($fragment_bytes / 2), "\t" x ($fragment_bytes % 2);
        seek $file, $end, SEEK_SET or return;
    }
    return 1;
}

sub give_to_reader {
    my ($name, $ending) = @_;
    return !-e $name && rename "$name$ending", $name;
}

sub pass_new_file {
    my ($name) = @_;
    return if $passed{$name} || -e $name || !-f "$name.new";
    open my $file, '+<', "$name.new" or return;
    $passed{$name} = { file => $file } if blank_fragments($file) && give_to_reader($name, '.new');
}

# One thread writes at a time, so only the last record can have come after the rename. The reader turns the Timestamp of each record
# that it has delivered into a Donestamp.
sub find_missed_record {
    my ($file) = @_;
    my $size = -s $file || 0;
    sysseek $file, $size > $MAX_RECORD_BYTES ? $size - $MAX_RECORD_BYTES : 0, SEEK_SET;
    sysread $file, my $tail, $MAX_RECORD_BYTES or return;
    return $tail =~ /\tTimestamp = \d+\n\n\z/ && $tail =~ /\A.*($HEADER.*)/s ? $1 : undef;
}

sub save_missed_record {
    my ($name, $record) = @_;
    open my $draft, '>', "$name.tmp" or return;
    print {$draft} $record;
    return close $draft;
}

sub check_passed_file {
    my ($name) = @_;
    # In this order, because the reader renames the first to the second.
    return if -e $name || -e "$name.work";
    my $finished = $passed{$name}{finished} //= time;
    # A new file proves that no thread will write to the old one. Ask before reading it.
    my $has_new_file = -e "$name.new";
    my $record = find_missed_record($passed{$name}{file});
    my $is_complete = defined $record ? save_missed_record($name, $record) : $has_new_file;
    delete $passed{$name} if $is_complete || abs(time - $finished) > $WATCH_SECONDS;
}

sub names_ending_in {
    my ($ending) = @_;
    return map { substr $_, 0, -length $ending } glob "$spool/[0-9]/detail*$ending";
}

# Only one of these programs runs, as in sync-spool.pl.
alarm 5;
open my $lock, '<', "$spool/0" or die "$spool/0: $!\n";
flock $lock, LOCK_EX or die "$spool/0: $!\n";
alarm 0;

umask 077;
# A stop signals this program too, but a record can still be missed until FreeRADIUS has ended.
$SIG{TERM} = 'IGNORE';
while (1) {
    my $is_last_round = getppid != $freeradius;
    check_passed_file($_) for keys %passed;
    # Not watched: a record that the reader cannot parse would come back for ever.
    give_to_reader($_, '.tmp') for names_ending_in('.tmp');
    pass_new_file($_) for names_ending_in('.new');
    last if $is_last_round;
    # Shorter than a reader's pause between two files.
    select undef, undef, undef, 0.25;
}
