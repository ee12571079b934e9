package org.posthouse.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.posthouse.operations.client.Accounts;

/// What operators type of users.
class AccountsTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
                    '',                       fewer than 8 characters
                    x,                        fewer than 8 characters
                    secret,                   fewer than 8 characters
                    1234567,                  fewer than 8 characters
                    😀😀😀😀,                     fewer than 8 characters
                    annabella,                s name
                    AnnaBella,                s name
                    annabella@example.org,    s name
                    12345678,
                    annabella1,
                    """)
    void passwordsThatAreEasilyGuessedAreNamed(String password, String why) {
        var weakness = Accounts.weakness(password, "annabella@example.org");
        if (why == null) {
            assertThat(weakness).isEmpty();
        } else {
            assertThat(weakness).hasValueSatisfying(text -> assertThat(text).contains(why));
        }
    }
}
