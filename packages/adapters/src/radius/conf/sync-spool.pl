# Syncs the waiting records once a second, for as long as the FreeRADIUS runs that has started it.
# usage: perl sync-spool.pl SPOOL
use strict;
use warnings;
use Fcntl 'LOCK_EX';
use IO::Handle;

my ($spool) = @ARGV;
my $freeradius = getppid;

# The reader may have renamed or deleted the file. After any other failure, the next round tries again.
sub sync_path {
    open my $file, '<', shift or return;
    $file->sync;
}

# FreeRADIUS starts this program again and again, so that one that has died is replaced. The alarm ends all but one, also while the
# disk hangs. The wait lets the program of a FreeRADIUS that has just ended finish first.
alarm 5;
open my $lock, '<', $spool or die "$spool: $!\n";
flock $lock, LOCK_EX or die "$spool: $!\n";
alarm 0;

while (1) {
    my $is_last_round = getppid != $freeradius;
    for my $directory (glob "$spool/[0-9]") {
        my @files = glob "$directory/detail*" or next;
        # A new file is safe only when its name is.
        sync_path($_) for @files, $directory;
    }
    last if $is_last_round;
    sleep 1;
}
