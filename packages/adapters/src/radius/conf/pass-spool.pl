# Passes each spool's new records to its reader, for as long as the FreeRADIUS runs that has started it.
# usage: perl pass-spool.pl SPOOL
#
# A reader deletes its file at the end or at the first damage, and FreeRADIUS' file lock does not hold between its own threads. So
# FreeRADIUS appends to NAME.new, which no reader takes. This program repairs that file, renames it to NAME, and keeps it open to see
# whether the reader has missed a record.
use strict;
use warnings;
use Fcntl qw(LOCK_EX SEEK_SET);

my ($spool) = @ARGV;
my $freeradius = getppid;
my $HEADER = qr/\w{3} \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}\n/;
my $MAX_RECORD_BYTES = 4096;
# The open file that each reader has got last, by its NAME.
my %passed;

# A full disk cuts a record off, and the next one follows in the same line. Overwriting the fragment with lines that the reader
# skips needs no free space.
sub blank_fragments {
    my ($file) = @_;
    local $/ = "\n\n";
    while (my $record = <$file>) {
        my ($fragment, $header) = $record =~ /\A(.+)($HEADER)/s or next;
        my $end = tell $file;
        seek $file, $end - length $record, SEEK_SET;
        print {$file} $header, "\t\n" x (length($fragment) / 2), "\t" x (length($fragment) % 2);
        seek $file, $end, SEEK_SET;
    }
}

# After a failure, the next round tries again.
sub pass_file {
    my ($name) = @_;
    return if $passed{$name} || -e $name || !-f "$name.new";
    open my $file, '+<', "$name.new" or return;
    blank_fragments($file);
    $passed{$name} = $file if rename "$name.new", $name;
}

# One thread writes at a time, so only the last record can have come after the rename. The reader turns the Timestamp of each record
# that it has delivered into a Donestamp.
sub find_missed_record {
    my ($file) = @_;
    my $size = -s $file || 0;
    sysseek $file, $size > $MAX_RECORD_BYTES ? $size - $MAX_RECORD_BYTES : 0, SEEK_SET;
    sysread $file, my $tail, $MAX_RECORD_BYTES or return;
    return $tail =~ /\A.*($HEADER.*\tTimestamp = \d+\n\n)\z/s ? $1 : undef;
}

sub check_passed_file {
    my ($name) = @_;
    my $link_count = (stat $passed{$name})[3];
    return if $link_count;
    # Only a new file proves that no thread will write to the old one. Ask before reading it.
    my $is_final = -e "$name.new";
    if (my $record = find_missed_record($passed{$name})) {
        open my $draft, '>', "$name.tmp" or return;
        print {$draft} $record;
        delete $passed{$name} if close $draft and rename "$name.tmp", $name;
    } elsif ($is_final) {
        delete $passed{$name};
    }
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
    pass_file(s/\.new\z//r) for glob "$spool/[0-9]/detail*.new";
    last if $is_last_round;
    # Shorter than a reader's pause between two files.
    select undef, undef, undef, 0.25;
}
